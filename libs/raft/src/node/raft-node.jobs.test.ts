import { once } from 'node:events';
import { expect, test } from 'vitest';
import { eventually } from '../testing/eventually.js';
import { OnceClaims } from '../replica/sessions/claims.js';
import { sessionRules } from '../replica/sessions/session-rules.js';
import { listOf, TestCluster } from './test/cluster.js';
import type { Leading } from './while-leading.js';

test('once is true for one of all calls with a key', async () => {
  await using cluster = new TestCluster();
  const options = {
    stateMachine: { raftExtensions: { features: ['once'] }, apply: () => 0 },
    initialMembers: listOf('a', 'b'),
  };
  const all = await Promise.all(['a', 'b'].map((id) => cluster.open(id, options)));
  for (const key of ['first', 'second']) {
    const wins = await Promise.all(
      [...all, ...all].map(({ node }) => node.once(key, { timeoutMs: 30_000 })),
    );
    expect(wins.filter(Boolean)).toHaveLength(1);
  }
});

test('once says that the state machine must list its feature', async () => {
  await using cluster = new TestCluster();
  const [{ node }] = await cluster.form(1);
  await expect(node.once('k')).rejects.toThrow('once must be listed in raftExtensions.features');
});

test('a claim that is sent again still wins, and old claims are removed', () => {
  const claims = new OnceClaims();
  const add = (claimant: number) => claims.add({ key: 'k', claimant, since: 0 });
  expect([add(1), add(2), add(1)]).toEqual([true, false, true]);
  claims.forget(sessionRules.keyTtlMs - 1, sessionRules);
  expect(add(2)).toBe(false);
  claims.forget(sessionRules.keyTtlMs, sessionRules);
  expect(add(2)).toBe(true);
});

test('whileLeading follows the leadership with rising tokens, and ends with the node', async () => {
  await using cluster = new TestCluster();
  const all = await cluster.form(2);
  const periods: Leading[] = [];
  const work = (leading: Leading) => (periods.push(leading), once(leading.signal, 'abort'));
  const ended = Promise.all(all.map(({ node }) => node.whileLeading(work)));
  const expectAborted = (...expected: boolean[]) =>
    eventually(() => expect(periods.map(({ signal }) => signal.aborted)).toEqual(expected));
  await expectAborted(false);
  await all[0].node.transferLeadership();
  await expectAborted(true, false);
  await all[1]!.node.transferLeadership();
  await expectAborted(true, true, false);
  for (const n of [1, 2]) expect(periods[n]!.token).toBeGreaterThan(periods[n - 1]!.token);
  await Promise.all(all.map(({ node }) => node.close()));
  await ended;
});

test('whileLeading ends when the signal of a polyfill aborts', async () => {
  await using cluster = new TestCluster();
  const [{ node }] = await cluster.form(1);
  const signal = new EventTarget() as AbortSignal;
  const work = (leading: Leading) => {
    const aborted = once(leading.signal, 'abort');
    signal.dispatchEvent(new Event('abort'));
    return aborted;
  };
  await expect(node.whileLeading(work, { signal })).resolves.toBeUndefined();
});

test('whileLeading rejects when its work fails', async () => {
  await using cluster = new TestCluster();
  const [{ node }] = await cluster.form(1);
  await expect(node.whileLeading(() => Promise.reject(new Error('broken')))).rejects.toThrow(
    'broken',
  );
});
