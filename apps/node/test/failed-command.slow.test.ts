import { NodeMachine } from '@quorate/embed/internals';
import { fileLog, RaftNode, tcpTransport } from '@quorate/raft';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { runToEnd } from '@quorate/test-kit/clusters/node-process';
import { expect, it } from 'vitest';

/** Commits commands that the node's program cannot decode. The node must be stopped. */
async function commitUnreadable({ id, raftPort, volumeDir }: HostedNode, count = 1): Promise<void> {
  const node = await RaftNode.open({
    id,
    stateMachine: {
      apply: () => null,
      raftExtensions: { features: new NodeMachine().features },
    },
    log: fileLog({ dir: volumeDir }),
    transport: tcpTransport({ listen: { host: '127.0.0.1', port: raftPort } }),
  });
  for (let at = 0; at < count; at++) await node.propose(Buffer.from('unreadable'));
  await node.close();
}

it('the last log line of a node that cannot apply a command names a setting that skips it, and this works', async () => {
  await using cluster = await Cluster.start(HostedNode, 1, { LOG_FORMAT: 'json' });
  const node = cluster.nodes[0]!;
  await success(node.fetch('/kv/a', { method: 'PUT', body: 'x' }));
  await node.stop();
  await commitUnreadable(node);

  const { output, ...exit } = await runToEnd([], node.environment());
  expect(exit).toEqual({ code: 1, signal: null });
  // With LOG_FORMAT=json, each line is JSON.
  const lines = (node.output + output).trimEnd().split('\n');
  const { text } = lines.map((line) => JSON.parse(line) as { text: string }).at(-1)!;
  expect(text).toMatch(/the state machine at entry \d+ of term \d+ threw: a command of version/);

  const [, RAFT_SKIP_COMMANDS] = /RAFT_SKIP_COMMANDS=(\S+)$/.exec(text)!;
  await node.start({ RAFT_SKIP_COMMANDS });
  await cluster.settled();
  expect(await (await node.fetch('/kv/a')).text()).toContain('x');
});

it('with two such commands, the second advice skips both', async () => {
  await using cluster = await Cluster.start(HostedNode, 1);
  const node = cluster.nodes[0]!;
  await node.stop();
  await commitUnreadable(node, 2);
  let RAFT_SKIP_COMMANDS: string | undefined = '';
  for (let start = 0; start < 2; start++) {
    const { output } = await runToEnd([], { ...node.environment(), RAFT_SKIP_COMMANDS });
    RAFT_SKIP_COMMANDS = /skipCommands or RAFT_SKIP_COMMANDS=([\d/,]+)/.exec(output)?.[1];
  }
  expect(RAFT_SKIP_COMMANDS).toMatch(/^\d+\/\d+,\d+\/\d+$/);
  await node.start({ RAFT_SKIP_COMMANDS });
  await cluster.settled();
});
