import { performance } from 'node:perf_hooks';
import type { NodeStatus } from '@quorate/contract';
import type { RaftNode } from '@quorate/raft';
import { faultTable } from '@quorate/test-kit/fault-table';
import { expect, it, onTestFinished, vi } from 'vitest';
import { DelayWatch } from '../node/delay-watch.js';
import { HealthWatch } from '../node/health-watch.js';
import { LastingWarnings } from './lasting-warnings.js';

/** How n1 differs from a healthy leader at one check. */
type Fault = Partial<NodeStatus> & {
  pauseMs?: number;
  writeMs?: number;
  lateMs?: number;
  busyMs?: number;
};
type Timeline = (second: number) => Fault | undefined;

const [leader] = faultTable[0]!.statuses;
const during =
  (seconds: number, fault: Fault): Timeline =>
  (second) =>
    second < seconds ? fault : undefined;
const at =
  (faults: Record<number, Fault>): Timeline =>
  (second) =>
    faults[second];
const lost = (error: string, ids = ['n2']): Fault => ({
  connections: leader.connections.map((one) =>
    ids.includes(one.id) ? { ...one, connected: false, error } : one,
  ),
});
const priorityZero: Fault = { role: 'follower', leader: null, peers: [], electionInMs: null };
const electing: Fault = { ...priorityZero, electionInMs: 600 };
const ended = 'warning cleared';

it.each<[string, Timeline, Record<number, string>]>([
  ['a healthy cluster', () => ({ writeMs: 900 }), {}],
  ['a peer that restarts within 10 s', during(10, lost('ECONNREFUSED')), {}],
  [
    'a dead peer',
    during(400, lost('ECONNREFUSED')),
    {
      10: 'n1 cannot reach n2 at n2:9000: ECONNREFUSED',
      310: 'ECONNREFUSED',
      400: `${ended}: n1 cannot reach n2`,
    },
  ],
  [
    'a peer whose error changes',
    (second) => lost(second < 99 ? 'ENOTFOUND' : 'unknown CA'),
    { 10: 'ENOTFOUND', 99: 'unknown CA', 399: 'unknown CA' },
  ],
  [
    'a connected peer that hangs',
    during(20, { peers: [{ ...leader.peers[0]!, lastContactMs: 5000 }] }),
    { 10: 'n2:9000: no response', 20: ended },
  ],
  [
    'a survivor with priority 0 that restarts alone',
    during(20, { ...priorityZero, ...lost('ETIMEDOUT', ['n2', 'n3']) }),
    { 10: 'n2:9000: ETIMEDOUT.*n3:9000: ETIMEDOUT', 20: ended },
  ],
  [
    'a peer whose error always changes',
    (second) => (second < 99 ? lost(`error ${second}`) : undefined),
    { ...Object.fromEntries([10, 11, 12, 13, 14, 15, 16, 17].map((n) => [n, 'error'])), 99: ended },
  ],
  ['a removed node', () => ({ ...priorityZero, ...lost('closed'), removed: true }), {}],
  [
    'a pause, which is not blamed on a peer or the disk',
    at({
      4: lost('closed'),
      5: { ...lost('closed'), pauseMs: 30_000, lateMs: 30_000 },
      6: { writeMs: 30_000 },
    }),
    { 5: '^this process .* 30000 ms.*nodes.$', 65: ended },
  ],
  [
    'constant pauses, and a much longer one',
    (second) => ({ pauseMs: second === 9 ? 6000 : 500 }),
    { 1: '500 ms', 9: '6000 ms', 309: '500 ms' },
  ],
  ['pauses of the only voter', () => ({ pauseMs: 6000, members: leader.members.slice(0, 1) }), {}],
  ['pauses during the start', during(5, { pauseMs: 900, unreadiness: 'loading' }), {}],
  [
    'pauses that keep a node unready',
    () => ({ pauseMs: 900, unreadiness: 'behind' }),
    { 11: '900 ms', 311: '900 ms' },
  ],
  [
    'slow disk writes',
    at({ 5: { writeMs: 1500 }, 30: { writeMs: 1600 } }),
    { 5: 'volume /data took 1500 ms.*thread pool', 90: ended },
  ],
  [
    'repeated writes over half an election timeout, without a leader',
    at({ 5: { ...electing, writeMs: 300 }, 7: { ...electing, writeMs: 310 } }),
    { 7: 'volume /data took 310 ms', 67: ended },
  ],
  [
    'single slow writes without a leader',
    (second) => ({ ...electing, writeMs: second % 2 === 0 ? 600 : 250 }),
    {},
  ],
  [
    'writes that short pauses delay, without a leader',
    (second) => ({ ...electing, writeMs: 310, busyMs: second % 3 === 0 ? 0 : 300 }),
    {},
  ],
  [
    'writes that a suspension delays, without a leader',
    during(9, { ...electing, writeMs: 600, pauseMs: 500 }),
    { 1: '^this process', 68: ended },
  ],
  [
    'a write that a pause before the first check has delayed',
    at({ 0: { writeMs: 1500 }, 1: { writeMs: 1500 } }),
    {},
  ],
  [
    'no leader at priority 0',
    during(20, priorityZero),
    { 11: 'priority is 0.*POST http://n1:8000/election', 20: ended },
  ],
  [
    'no leader at priority 0, without a server',
    during(20, { ...priorityZero, members: leader.members.map((one) => ({ ...one, url: null })) }),
    { 11: 'node.campaign', 20: ended },
  ],
  ['no leader at a higher priority', () => ({ ...priorityZero, electionInMs: 600 }), {}],
  ['no election because of a full disk', () => ({ ...priorityZero, storageFault: 'full' }), {}],
])('the log has exactly the expected warnings in each second of %s', (_, timeline, expected) => {
  const logged: Record<number, string> = {};
  let [second, now, active] = [0, 0, 0];
  const eventLoop = vi.spyOn(performance, 'eventLoopUtilization');
  eventLoop.mockImplementation(() => ({ active, idle: now - active, utilization: active / now }));
  onTestFinished(() => eventLoop.mockRestore());
  const node = {
    status: { role: 'leader', timing: { stallMs: 2000, electionMs: [500, 1000] } },
    get unreadiness() {
      return timeline(second)?.unreadiness ?? null;
    },
    internals: {
      cutOff: () => [],
      meters: { takeLongest: () => ({ pauseMs: 0, writeMs: 0, ...timeline(second) }) },
    },
  } as unknown as RaftNode<unknown>;
  const warnings = new LastingWarnings({
    warn: (text) => void (logged[second] = (logged[second] ?? '') + text),
  });
  const watches = [new HealthWatch(node, null, warnings), new DelayWatch(node, '/data', warnings)];
  for (; second < 500; second++) {
    now += 1000 + (timeline(second)?.lateMs ?? 0);
    active += timeline(second)?.busyMs ?? 0;
    for (const watch of watches) watch.look(now, { ...leader, ...timeline(second) });
    warnings.tick();
  }
  expect(Object.keys(logged)).toEqual(Object.keys(expected));
  expect(Object.values(logged)).toEqual(
    Object.values(expected).map((text) => expect.stringMatching(text) as string),
  );
});

it('advice on a setting is logged only once', () => {
  const warn = vi.fn();
  const warnings = new LastingWarnings({ warn });
  for (let second = 0; second < 500; second++) {
    if (second < 400) warnings.report('advice', { kind: 'setting' });
    warnings.tick();
  }
  expect(warn.mock.calls).toEqual([['advice']]);
});
