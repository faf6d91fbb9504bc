import { describe, expect, it } from 'vitest';
import {
  hasApplied,
  TestCluster,
  type TestNode,
  until,
  untilEvent,
  word,
} from '../test/cluster.js';

/** Waits until all of these nodes have applied as much as the first. */
async function settled(first: TestNode, ...others: readonly TestNode[]): Promise<void> {
  for (const each of others) await until(each, hasApplied(first.node.status.appliedIndex));
}

describe('a session', () => {
  it('applies every command once on every node, even if the leader changes while they are sent', async () => {
    await using cluster = new TestCluster();
    const [n1, n2, n3] = await cluster.form(3);
    if (n2 === undefined || n3 === undefined) throw new Error('too few nodes');
    const session = await n2.node.openSession();
    const texts = Array.from({ length: 60 }, (_, i) => `word ${i}`);
    const calls = texts.map(async (text, i) => {
      if (i === 30) {
        cluster.isolate(n1);
        await n2.node.campaign();
      }
      return session.propose(word(text), { timeoutMs: 10_000 });
    });
    const proposed = await Promise.all(calls);
    await settled(n2, n3);
    expect(n2.words.list.toSorted()).toEqual(texts.toSorted());
    expect(n3.words.list).toEqual(n2.words.list);
    for (const [i, { result }] of proposed.entries()) {
      expect(n2.words.list[result - 1]).toBe(texts[i]);
    }
  });

  it('can continue at another node, where a repeated command returns its first result', async () => {
    await using cluster = new TestCluster();
    const [n1, n2] = await cluster.form(2);
    const session = await n1.node.openSession({ ttlMs: 5000 });
    const { id } = session;
    const first = await session.propose(word('a'));
    const other = n2?.node.session({ id, nextSequence: 1, ttlMs: 5000 });
    expect(await other?.propose(word('a'))).toEqual(first);
    expect((await other?.propose(word('b')))?.result).toBe(2);
    expect(n2?.node.status.sessions).toMatchObject({ count: 1, keys: 0 });
    const ahead = session.propose(word('c'));
    await expect(ahead).rejects.toMatchObject({ code: 'session-sequence', outcome: 'not-applied' });
  });

  it('applies a command that its client has numbered once, and refuses it after it is acknowledged', async () => {
    await using cluster = new TestCluster();
    const [n1] = await cluster.form(1);
    const { id } = await n1.node.openSession();
    const send = (text: string, sequence: number, acknowledgedBelow: number) =>
      n1.node.propose(word(text), { session: { id, sequence, acknowledgedBelow } });
    const first = await send('a', 3, 1);
    expect(await send('a', 3, 3)).toEqual(first);
    await send('b', 7, 4);
    await expect(send('a', 3, 1)).rejects.toMatchObject({ code: 'session-sequence' });
    await expect(send('c', 8, 9)).rejects.toMatchObject({ code: 'invalid-argument' });
    expect(n1.words.list).toEqual(['a', 'b']);
  });

  it('refuses commands after it was closed, and reports opening and closing as events', async () => {
    await using cluster = new TestCluster();
    const [n1] = await cluster.form(1);
    const session = await n1.node.openSession();
    await session.close();
    const late = session.propose(word('late'));
    await expect(late).rejects.toMatchObject({ code: 'session-expired', outcome: 'not-applied' });
    expect(await untilEvent(n1, 'session-opened')).toMatchObject({ session: session.id, open: 1 });
    expect(await untilEvent(n1, 'session-closed')).toMatchObject({ session: session.id, open: 0 });
    expect(n1.words.list).toEqual([]);
  });

  it('expires on every node when its client sends nothing any more', async () => {
    await using cluster = new TestCluster();
    const [n1, n2] = await cluster.form(2);
    if (n2 === undefined) throw new Error('too few nodes');
    const session = await n2.node.openSession({ ttlMs: 1000 });
    session.stop();
    for (const node of [n1, n2]) {
      expect(await untilEvent(node, 'sessions-expired')).toMatchObject({ expired: 1, open: 0 });
    }
  });

  it('refuses commands after its node was closed', async () => {
    await using cluster = new TestCluster();
    const [n1] = await cluster.form(1);
    const session = await n1.node.openSession({ ttlMs: 1000 });
    await n1.node.close();
    await expect(session.propose(word('x'))).rejects.toMatchObject({ code: 'stopped' });
    await expect(n1.node.openSession()).rejects.toMatchObject({ code: 'stopped' });
  });

  it.each([
    ['ttlMs', 999],
    ['ttlMs', 1000.5],
    ['ttlMs', 2 ** 50],
  ])('cannot be opened with an invalid %s of %d', async (_name, ttlMs) => {
    await using cluster = new TestCluster();
    const { node } = await cluster.open('n1');
    await expect(node.openSession({ ttlMs })).rejects.toMatchObject({ code: 'invalid-argument' });
    expect(() => node.session({ id: 1, nextSequence: 0 })).toThrow('nextSequence');
    expect(() => node.session({ id: 0.5, nextSequence: 1 })).toThrow('id');
  });
});

describe('an idempotency key', () => {
  it('makes sure that a command proposed at several nodes is applied once', async () => {
    await using cluster = new TestCluster();
    const nodes = await cluster.form(3);
    const calls = [...nodes, ...nodes].map(({ node }) => node.propose(word('once'), { key: 'k' }));
    const [first, ...others] = await Promise.all(calls);
    for (const other of others) expect(other).toEqual(first);
    expect(nodes[0].words.list).toEqual(['once']);
    expect(nodes[0].node.status.sessions).toMatchObject({ count: 0, keys: 1 });
  });

  it('is refused when it is reused for a different command', async () => {
    await using cluster = new TestCluster();
    const [{ node, words }] = await cluster.form(1);
    await node.propose(word('a'), { key: 'k' });
    const reused = node.propose(word('b'), { key: 'k' });
    await expect(reused).rejects.toMatchObject({ code: 'key-reused', outcome: 'not-applied' });
    expect(words.list).toEqual(['a']);
  });

  it.each(['', 'k'.repeat(256), 'é'.repeat(128), '\ud800'])('must not be %j', async (key) => {
    await using cluster = new TestCluster();
    const { node } = await cluster.open('n1');
    const call = node.propose(word('a'), { key });
    await expect(call).rejects.toMatchObject({ code: 'invalid-argument', outcome: 'not-applied' });
  });
});
