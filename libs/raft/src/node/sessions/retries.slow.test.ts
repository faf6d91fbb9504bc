import { describe, expect, it, vi } from 'vitest';
import type { CallOptions } from '../../driver/options.js';
import { listsFeature } from '../../replica/sessions/command-list.js';
import type { RaftNode } from '../raft-node.js';
import { holdWrites, TestCluster, type TestNode, until, word, Words } from '../test/cluster.js';

type Attempt = (
  node: RaftNode<number>,
  session: { id: number; acknowledgedBelow: number },
  text: string,
  options: CallOptions,
) => Promise<unknown>;

const command: Attempt = (node, session, text, options) =>
  node.propose(word(text), { ...options, session: { ...session, sequence: 5 } });
const list: Attempt = async (node, { id, acknowledgedBelow }, text, options) => {
  const commands = [5, 6].map((sequence) => ({ sequence, data: word(sequence === 6 ? text : '') }));
  const outcomes = await node.proposeList({ session: id, acknowledgedBelow, commands }, options);
  if (outcomes[1] instanceof Error) throw outcomes[1];
  return outcomes[1];
};
const keyed: Attempt = (node, _, text, options) =>
  node.propose(word(text), { ...options, key: 'k' });

const patient = { timeoutMs: 30_000 };
const timing = { heartbeatMs: 25, electionMs: [5_000, 10_000], stallMs: 60_000 } as const;

/** The only node has appended the first attempt, which has timed out, because the disk has not stored it. */
async function withSlowWrite(cluster: TestCluster, attempt: Attempt) {
  const stateMachine = Object.assign(new Words(), { raftExtensions: { features: [listsFeature] } });
  const n1 = await cluster.open('n1', { stateMachine });
  await n1.node.bootstrap(patient);
  await n1.node.features.require(listsFeature, patient);
  const { id } = await n1.node.openSession();
  const release = holdWrites(n1.log);
  const first = attempt(n1.node, { id, acknowledgedBelow: 1 }, 'a', { timeoutMs: 100 });
  await expect(first).rejects.toMatchObject({ code: 'deadline', outcome: 'unknown' });
  return { n1, session: { id, acknowledgedBelow: 2 }, index: n1.node.status.lastIndex, release };
}

describe.each([
  ['a command of a session', command, 'session-sequence'],
  ['a list', list, 'session-sequence'],
  ['a command with a key', keyed, 'key-reused'],
])('%s that commits slowly', (_, attempt, code) => {
  it('is appended once, and each retry waits for that entry', async () => {
    await using cluster = new TestCluster(timing);
    const { n1, session, index, release } = await withSlowWrite(cluster, attempt);
    const impatient = attempt(n1.node, session, 'a', { timeoutMs: 100 });
    await expect(impatient).rejects.toMatchObject({ code: 'deadline', outcome: 'unknown' });
    const retries = [1, 2].map(() => attempt(n1.node, session, 'a', patient));
    release();
    expect(await Promise.all(retries)).toMatchObject([{ index }, { index }]);
    expect(n1.node.status.lastIndex).toBe(index);
  });

  it('gives its result to no other command with the same number or key', async () => {
    await using cluster = new TestCluster(timing);
    const { n1, session, release } = await withSlowWrite(cluster, attempt);
    const other = attempt(n1.node, session, 'b', patient);
    release();
    await expect(other).rejects.toMatchObject({ code });
  });
});

it('a retry is proposed again when the log of a new leader lacks its entry, even if that log is shorter', async () => {
  await using cluster = new TestCluster(timing);
  const [n1, n2] = (await cluster.form(3)) as [TestNode, TestNode];
  const session = { id: (await n1.node.openSession()).id, acknowledgedBelow: 1 };
  await n2.node.barrier(patient);
  cluster.isolate(n1);
  const short = { timeoutMs: 100 };
  const fillers = [1, 2, 3].map(() => n1.node.propose(word('lost'), short));
  await Promise.allSettled([...fillers, command(n1.node, session, 'a', short)]);
  const retry = command(n1.node, session, 'a', patient);
  await n2.node.campaign();
  await until(n2, ({ role }) => role === 'leader');
  cluster.network.heal();
  expect(await retry).toMatchObject({ result: 1 });
  expect(n1.words.list).toEqual(['a']);
});

it('a large retry does not wait for a forwarded request that its own transport has dropped', async () => {
  await using cluster = new TestCluster(timing);
  const [n1] = await cluster.form(1);
  const transport = cluster.network.transport('n2:1');
  const listen = vi.spyOn(transport, 'listen');
  const n2 = await cluster.join(await cluster.open('n2', { transport }), n1);
  await n2.node.barrier(patient);
  const send = transport.send.bind(transport);
  transport.send = (peer, message, traceId) => {
    if (message.type !== 'propose-request') return send(peer, message, traceId);
    transport.send = send;
    listen.mock.lastCall![0].lost!({ peer, direction: 'out', message, traceId, reason: 'full' });
  };
  const write = () => n2.node.propose(new Uint8Array(900_000), { ...patient, key: 'k' });
  void write().catch(() => undefined);
  await until(n2, () => transport.send === send);
  expect(await write()).toMatchObject({ result: 1 });
});
