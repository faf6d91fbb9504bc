import { fc, test, runs } from '@quorate/test-kit/properties';
import { describe, expect } from 'vitest';
import type { Input } from '../../src/core/input.js';
import type { SnapshotInfo } from '../../src/core/snapshot.js';
import { anyInputs } from '../cluster/arbitrary.js';
import { appendResponse, heartbeatResponse, snapshotResponse } from '../cluster/messages.js';
import { Network, withLeader } from '../cluster/network.js';

/** Initial situations of server S1, which then receives arbitrary inputs. */
const starts: Readonly<Record<string, () => Network>> = {
  'a follower': () => new Network({ logs: { S1: [1, 1, 2, 2] } }),
  'a leader': () => {
    const net = new Network();
    net.elect('S1');
    return net;
  },
  'the only server of a cluster': () => {
    const net = new Network({ members: ['S1'] });
    net.expire('S1');
    return net;
  },
  'a leader with a slow disk': () => {
    const net = new Network();
    net.elect('S1');
    net.slowDisk('S1');
    return net;
  },
  'a server without a cluster': () => {
    const net = new Network({ members: [] });
    net.addBlank('S1');
    return net;
  },
};

const snapshot: SnapshotInfo = {
  index: 4,
  term: 0,
  configuration: { index: 0, members: [], outgoing: null },
  id: 'snapshot-4',
  bytes: 4,
};

/** The store reports another term for the snapshot than the leader sent: the leader's term must be used. */
const storeReportsLaterTerm: Input[] = [
  {
    type: 'message',
    from: 'S1',
    incarnation: 'S1#1',
    message: {
      type: 'snapshot-request',
      term: 2,
      session: 0,
      snapshot,
      offset: 0,
      data: Uint8Array.of(0),
    },
  },
  { type: 'snapshot-stored', snapshot: { ...snapshot, term: 3 }, received: 4 },
];

describe('arbitrary inputs, valid or not', () => {
  test.prop([fc.constantFrom(...Object.keys(starts)), anyInputs], {
    numRuns: runs(200),
    examples: [['a follower', storeReportsLaterTerm]],
  })(
    'no sequence of inputs makes a core throw, change a vote, or reduce its term or commit index',
    (start, inputs) => {
      const net = starts[start]!();
      const { core } = net.server('S1');
      const votes = new Map<number, string | null>();
      let before = net.status('S1');
      for (const input of inputs) {
        net.now += 400;
        const { committed, snapshots } = core.step(net.now, input);
        const restored = snapshots.find((task) => task.type === 'restore');
        const after = net.status('S1');

        expect(after.term).toBeGreaterThanOrEqual(before.term);
        expect(after.durableIndex).toBeLessThanOrEqual(after.lastIndex);
        expect(after.commitIndex).toBeLessThanOrEqual(after.lastIndex);
        const applied = [...committed].map(({ index }) => index);
        const from = restored?.snapshot.index ?? before.commitIndex;
        expect(from).toBeGreaterThanOrEqual(before.commitIndex);
        expect(applied).toEqual(range(from + 1, after.commitIndex));

        const vote = votes.get(after.term) ?? after.votedFor;
        expect(after.votedFor).toBe(vote);
        votes.set(after.term, vote);
        if (after.role === 'leader') expect(after.leader).toBe('S1');
        expect(core.nextDeadline()).not.toBeNaN();

        const terms = net.log('S1');
        expect(terms).toEqual([...terms].sort((a, b) => a - b));
        expect(after.term).toBeGreaterThanOrEqual(after.lastTerm);
        before = after;
      }
    },
  );
});

function range(from: number, to: number): readonly number[] {
  return Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => from + i);
}

test.each([
  ['acknowledges entry 9', appendResponse({ term: 2, match: 9 })],
  ['confirms read position 9', heartbeatResponse({ term: 2, readPosition: 9 })],
  ['responds to a heartbeat that was never sent', heartbeatResponse({ term: 2, sentAt: 2 ** 47 })],
  ['acknowledges 0 bytes of snapshot 9', snapshotResponse({ term: 2, index: 9 })],
])('a leader reports that an invalid response %s', (reason, message) => {
  const net = withLeader();
  net.receive('S1', 'S2', message);
  expect(net.events('S1', 'bad-message')[0]?.reason).toContain(reason);
});
