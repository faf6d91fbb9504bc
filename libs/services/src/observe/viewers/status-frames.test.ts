import type { NodeStatus } from '@quorate/contract';
import { expect, it } from 'vitest';
import { StatusFrames } from './status-frames.js';

const status: NodeStatus = {
  id: 'n1',
  clusterId: null,
  role: 'follower',
  term: 1,
  votedFor: null,
  leader: null,
  firstIndex: 1,
  lastIndex: 0,
  lastTerm: 0,
  commitIndex: 0,
  appliedIndex: 0,
  durableIndex: 0,
  members: [],
  configurationIndex: 0,
  configurationCommitted: true,
  leaderContactMs: null,
  electionInMs: 500,
  peers: [],
  connections: [],
  copies: [],
  rolledBack: [],
  removed: false,
  outgoing: null,
  transferTo: null,
  timing: { electionMs: [500, 1000], heartbeatMs: 100 },
  snapshotIndex: 0,
  installing: null,
  sessions: 0,
  faults: null,
  storageFault: null,
  keys: 0,
};

it('a change is sent at once, but changed timers alone are sent only at intervals', () => {
  const frames = new StatusFrames('run', { machine: 'm', origin: 0 });
  expect(frames.next(0, status)).toMatchObject({ run: 'run', frame: 1, at: 0, status });
  expect(frames.next(50, { ...status, electionInMs: 450 })).toBeNull();
  expect(frames.next(100, { ...status, term: 2 })?.frame).toBe(2);
  expect(frames.next(150, { ...status, term: 2 })).toBeNull();
  const unchanged = { ...status, term: 2, electionInMs: 100 };
  expect(frames.next(1000, unchanged)).toMatchObject({ frame: 3, status: { electionInMs: 100 } });
});

it('the start and the end of a fault are sent at once, but its remaining time is not', () => {
  const frames = new StatusFrames('run', { machine: 'm', origin: 0 });
  const fault = { id: 'f1', peer: 'n2', direction: 'both', effect: { type: 'cut' } } as const;
  const withFault = (leftMs: number): NodeStatus => ({
    ...status,
    faults: [{ ...fault, owner: 'ann', ttlMs: 1000, leftMs }],
  });
  frames.next(0, { ...status, faults: [] });
  expect(frames.next(50, withFault(900))).not.toBeNull();
  expect(frames.next(100, withFault(850))).toBeNull();
  expect(frames.next(150, { ...status, faults: [] })).not.toBeNull();
});

it('a frame is sent at once after a new client has connected', () => {
  const frames = new StatusFrames('run', { machine: 'm', origin: 0 });
  frames.next(0, status);
  frames.renew();
  expect(frames.next(50, status)?.frame).toBe(2);
});
