import { expect, test, vi } from 'vitest';
import { eventually } from '../testing/eventually.js';
import type { Period } from './once-per-period.js';
import { listOf, quickElections, TestCluster, type TestNode } from './test/cluster.js';

const older = ['once'];
const newer = ['once', 'once-per-period'];
const patient = { timeoutMs: 30_000 };

function open(cluster: TestCluster, id: string, features: string[], more = {}) {
  const stateMachine = { raftExtensions: { features }, apply: () => 0 };
  return cluster.open(id, { stateMachine, initialMembers: listOf('a', 'b'), ...more });
}

function run(
  { node }: TestNode,
  start: number,
  more?: Partial<Period>,
  work = (): unknown => 'ran',
) {
  return node.oncePerPeriod({ job: 'job', start, end: start + 1, ...more }, work, patient);
}

test('one of all calls for a period runs its work', async () => {
  await using cluster = new TestCluster();
  const all = await Promise.all(['a', 'b'].map((id) => open(cluster, id, newer)));
  const results = await Promise.all([...all, ...all].map((one) => run(one, 1)));
  expect(results.filter(Boolean)).toEqual(['ran']);
});

test('during an upgrade and after it, a period runs once among older and newer nodes', async () => {
  await using cluster = new TestCluster(quickElections);
  const [a, b] = await Promise.all([open(cluster, 'a', newer), open(cluster, 'b', older)]);
  const runAsOlder = (start: number) => b.node.once(`job until ${start + 1}`, patient);
  expect([await run(a, 1), await runAsOlder(1)]).toEqual(['ran', false]);
  expect([await runAsOlder(2), await run(a, 2)]).toEqual([true, undefined]);

  await b.node.close();
  const upgraded = await open(cluster, 'b', newer, { log: b.log });
  await eventually(() => expect(upgraded.node.features.has('once-per-period')).toBe(true));
  const results = [
    await run(upgraded, 1),
    await run(a, 2),
    await run(a, 3),
    await run(upgraded, 3),
  ];
  expect(results).toEqual([undefined, undefined, 'ran', undefined]);
});

test('a node that learns of the switch only with its claim does not repeat a run', async () => {
  await using cluster = new TestCluster();
  const [a, b] = await Promise.all([open(cluster, 'a', newer), open(cluster, 'b', newer)]);
  expect(await run(a, 1)).toBe('ran');
  vi.spyOn(b.node.features, 'has').mockReturnValueOnce(false).mockReturnValueOnce(false);
  expect(await run(b, 1, { end: 3 })).toBeUndefined();
});

test('work that fails passes its error on, and does not hold back the next run', async () => {
  await using cluster = new TestCluster();
  const [a, b] = await Promise.all([open(cluster, 'a', newer), open(cluster, 'b', newer)]);
  const waiting = { waitForCompletion: true };
  const fail = () => Promise.reject(new Error('failed'));
  await expect(run(a, 1, waiting, fail)).rejects.toThrow('failed');
  expect(await run(b, 2, waiting)).toBe('ran');
  expect(b.node.status.sessions.count).toBe(0);
});

test('a state machine that lists only once still runs each period once', async () => {
  await using cluster = new TestCluster();
  const [a, b] = await Promise.all([open(cluster, 'a', older), open(cluster, 'b', older)]);
  const job = { job: 'unlisted' };
  expect([await run(a, 1, job), await run(b, 1, job)]).toEqual(['ran', undefined]);
});

test.each([{ waitForCompletion: true }, { end: 48 * 3_600_000 }])(
  'while the feature is disabled, the period %j is rejected, because it could run twice',
  async (more) => {
    await using cluster = new TestCluster();
    const [a, b] = await Promise.all([open(cluster, 'a', newer), open(cluster, 'b', older)]);
    await expect(run(a, 1, more)).rejects.toMatchObject({ code: 'older-member' });
    await expect(run(b, 1, more)).rejects.toThrow('listed in raftExtensions.features');
  },
);

test.each([{ job: '' }, { job: 'x'.repeat(255) }, { start: NaN }, { start: -1 }, { end: 0 }])(
  'the period %j is refused',
  async (more) => {
    await using cluster = new TestCluster();
    const node = await open(cluster, 'a', newer);
    await expect(run(node, 1, more)).rejects.toMatchObject({ code: 'invalid-argument' });
  },
);
