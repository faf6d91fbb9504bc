import { eventually } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { quickElections } from '@quorate/test-kit/clusters/cluster-node';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { expect, it, onTestFinished } from 'vitest';
import { containing } from './fixtures.js';
import { quorateAt } from './quorate.js';

async function startThree() {
  const cluster = await Cluster.start(HostedNode, 3);
  onTestFinished(() => cluster[Symbol.asyncDispose]());
  return cluster.nodes as [HostedNode, HostedNode, HostedNode];
}

const quorate = ({ url }: HostedNode, line: string) => quorateAt(url, line.split(' '));

function statusShows(node: HostedNode, output: string, errors = '') {
  const expected = { code: 0, output: containing(output), errors: containing(errors) };
  return eventually(async () => expect(await quorate(node, 'status')).toMatchObject(expected));
}

it('`members add --learner` reports that a voter still votes', async () => {
  const [n1, n2] = await startThree();
  expect(await quorate(n1, `members add n2 127.0.0.1:${n2.raftPort} --learner`)).toMatchObject({
    code: 0,
    output: containing('n2 is a voter\nvoters: n1, n2, n3\n'),
    errors: containing('quorate members demote n2'),
  });
});

it('`status` reports how many more failures the cluster tolerates', async () => {
  const [n1, n2, n3] = await startThree();
  await statusShows(n2, '3 of 3 voters are available: the cluster tolerates 1 more failure.');
  await n3.stop();
  await statusShows(n1, '2 of 3 voters are available: the cluster tolerates 0 more failures.');
  expect(JSON.parse((await quorate(n1, 'status --json')).output)).toMatchObject(
    ['n1', 'n2', 'n3'].map((id) => ({ member: { id }, failureTolerance: 0 })),
  );
  await n2.stop();
  await statusShows(n1, 'No quorum');
});

it('`status` does not count a voter that has just begun to hang', async () => {
  await using cluster = await Cluster.start(NodeProcess, 3, quickElections);
  const leader = await cluster.settled();
  cluster.nodes.find((node) => node !== leader)!.signal('SIGSTOP');
  // A busy machine may be in an election.
  expect((await quorateAt(leader.url, ['status'])).output).toMatch(/2 of 3 voters|No quorum/);
});

it('`status` shows a learner, and advises its promotion only while it is running', async () => {
  const [n1, , n3] = await startThree();
  await success(n1.fetch('/members/n3/demote', { method: 'POST' }));
  await statusShows(n1, 'tolerates 0 more', 'quorate members promote n3');
  await statusShows(n1, 'n3    learner');
  await n3.stop();
  const { errors } = await quorate(n1, 'status');
  expect(errors).toContain('n3 is a learner');
  expect(errors).not.toContain('promote');
});

it('`status` and `members` report that a node was removed while it was down', async () => {
  const [n1, n2, n3] = await startThree();
  await n3.stop();
  await quorate(n1, 'members remove n3');
  // A new leader does not notify the nodes that its predecessor has removed.
  await quorate(n1, 'transfer n2');
  await quorate(n2, 'health');
  await n3.start();
  for (const command of ['status', 'members']) {
    const { code, output, errors } = await quorate(n3, command);
    expect([code, ...output.match(/^n\d/gm)!]).toEqual([0, 'n1', 'n2']);
    expect(errors).toContain('n3 has been removed');
  }
});

it('`health` without a quorum names the unreachable voters, not the running node', async () => {
  const [n1, n2, n3] = await startThree();
  await Promise.all([n2.stop(), n3.stop()]);
  await eventually(async () => {
    const { code, errors } = await quorate(n1, 'health --timeout=300ms');
    expect(code).toBe(1);
    expect(errors).toMatch(/n1 is running.* n2, n3\./);
    expect(errors).not.toContain('No answer from');
  });
});

it('`status` warns about the members that lack RAFT_HOLD_FEATURES', async () => {
  const [n1, n2] = await startThree();
  await n2.stop();
  await n2.start({ RAFT_HOLD_FEATURES: 'on' });
  await statusShows(
    n1,
    'holds back no feature',
    'RAFT_HOLD_FEATURES is on at n2, but not at n1, n3.',
  );
});
