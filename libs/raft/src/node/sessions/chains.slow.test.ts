import { expect, it } from 'vitest';
import { ProposalChain } from '../../driver/calls/proposal-chain.js';
import { holdWrites, TestCluster, type TestNode, until, word } from '../test/cluster.js';

const timing = { heartbeatMs: 25, electionMs: [5_000, 10_000], stallMs: 60_000 } as const;

/** Each word has an idempotency key, so the node sends it again by itself. */
function proposeAll({ node }: TestNode, words: readonly string[]) {
  const options = { chain: new ProposalChain(), timeoutMs: 30_000 };
  return words.map((text) => node.propose(word(text), { ...options, key: text.slice(0, 9) }));
}

it('a chain that fits one request is appended without a wait for its first commit', async () => {
  await using cluster = new TestCluster(timing);
  const [n1] = (await cluster.form(1)) as [TestNode];
  const before = n1.node.status.lastIndex;
  const release = holdWrites(n1.log);
  const proposed = proposeAll(n1, ['a', 'b', 'c']);
  await until(n1, ({ lastIndex }) => lastIndex >= before + 3);
  release();
  await Promise.all(proposed);
  expect(n1.words.list).toEqual(['a', 'b', 'c']);
});

it('a command that the node rejects fails the later ones of its chain, although they would fit', async () => {
  await using cluster = new TestCluster(timing);
  const n1 = await cluster.open('n1', { limits: { maxUncommittedBytes: 100_000 } });
  await n1.node.bootstrap({ timeoutMs: 30_000 });
  const outcomes = await Promise.allSettled(proposeAll(n1, ['a', 'b'.repeat(100_000), 'c', 'd']));
  const rejected = { reason: { code: 'overloaded', outcome: 'not-applied', retryable: true } };
  expect(outcomes).toMatchObject([{ status: 'fulfilled' }, rejected, rejected, rejected]);
  expect(n1.words.list).toEqual(['a']);
});

it('the rest of a long chain waits for its first request, which a leader never gets', async () => {
  await using cluster = new TestCluster(timing);
  const [n1] = (await cluster.form(1)) as [TestNode];
  const transport = cluster.network.transport('n2:1');
  const limits = { maxAppendBytes: 1500 };
  const n2 = await cluster.join(await cluster.open('n2', { transport, limits }), n1);
  await n2.node.barrier({ timeoutMs: 30_000 });
  const send = transport.send.bind(transport);
  transport.send = (peer, message, traceId) => {
    if (message.type === 'propose-request') transport.send = send;
    else send(peer, message, traceId);
  };
  const proposed = proposeAll(n2, ['a'.repeat(1000), 'b'.repeat(1000), 'c']);
  await until(n2, () => transport.send === send);
  await n2.node.propose(word('other'), { timeoutMs: 30_000 });
  await n1.node.transferLeadership('n2', { timeoutMs: 30_000 });
  await Promise.all(proposed);
  expect(n2.words.list.map((text) => text[0])).toEqual(['o', 'a', 'b', 'c']);
});
