import { eventually } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { expect, it } from 'vitest';

const warned = (node: NodeProcess, pattern: string) =>
  eventually(() => expect(node.output).toMatch(new RegExp(`WARN .*${pattern}`)), {
    withinMs: 100_000,
  });

it('a paused process is named by its peer, by its own log and by its metrics', async () => {
  await using cluster = await Cluster.start(NodeProcess, 2, { RAFT_ELECTION_MS: '1500-3000' });
  const [n1, n2] = cluster.nodes as [NodeProcess, NodeProcess];
  // Pauses during the start are not logged. This warning shows that n1 has been running for long enough.
  await n2.stop();
  await warned(n1, `cannot reach n2 at \\S+:${n2.raftPort}: .*ECONNREFUSED`);
  await n2.start();
  await warned(n1, 'warning cleared: n1 cannot reach n2');

  n1.signal('SIGSTOP');
  await warned(n2, 'cannot reach n1');
  n1.signal('SIGCONT');
  await warned(n1, 'this process .* was paused .* \\d{4,} ms');
  expect(await (await n1.fetch('/metrics')).text()).toMatch(/pause_duration_seconds_count [1-9]/);
});

it('a node with an empty volume logs that the list lacks its id', async () => {
  await using cluster = await Cluster.prepare(NodeProcess, 2);
  const [n1, n2] = cluster.nodes as [NodeProcess, NodeProcess];
  await n1.start({ RAFT_INITIAL_MEMBERS: `n2=127.0.0.1:${n2.raftPort}` });
  await warned(n1, 'is n1, but RAFT_INITIAL_MEMBERS has only n2');
});
