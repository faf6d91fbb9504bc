import { fc, test } from '@quorate/test-kit/properties';
import { describe, expect } from 'vitest';
import { heartbeatResponse } from '../../test/cluster/messages.js';
import { defaultLimits, type Limits } from './options.js';
import { Progress } from './progress.js';

const window: Limits = { ...defaultLimits, maxInflight: 4 };
const bytesOfEntry = 10;

/** Sends all requests that a leader with this log would send now. Returns their number. */
function send(progress: Progress, lastIndex: number, limits = window, batch = 1): number {
  let requests = 0;
  while (progress.needsRequest(lastIndex, 0, limits)) {
    const last = Math.min(progress.next - 1 + batch, lastIndex);
    const entries = progress.hasRoom(limits) ? last - progress.next + 1 : 0;
    progress.sent(progress.next - 1 + entries, entries * bytesOfEntry, 0);
    requests++;
  }
  return requests;
}

function replicating(match: number): Progress {
  const progress = new Progress('S2', match + 1, 1);
  send(progress, match);
  progress.matched(match);
  return progress;
}

describe('Progress', () => {
  test('while probing, one request is sent until it is answered', () => {
    const progress = new Progress('S2', 10, 1);
    expect(send(progress, 20)).toBe(1);
    expect(progress.inflightCount).toBe(1);
    expect(send(progress, 20)).toBe(0);
  });

  test('a heartbeat response allows a new probe, because the last one may be lost', () => {
    const progress = new Progress('S2', 10, 1);
    send(progress, 20);
    progress.heartbeatSent(0, 0);
    progress.heartbeatAnswered(0, 0);
    expect(send(progress, 20)).toBe(1);
  });

  test('once the logs match, requests are pipelined up to `maxInflight`', () => {
    const progress = replicating(10);
    expect(send(progress, 20)).toBe(4);
    expect(progress.next).toBe(15);
    progress.matched(12);
    expect(send(progress, 20)).toBe(2);
  });

  test('requests are pipelined until `maxInflightBytes` is reached or exceeded', () => {
    const progress = replicating(10);
    const smallWindow = { ...window, maxInflightBytes: 25 };
    expect(send(progress, 20, smallWindow)).toBe(3);
    expect(progress.inflightBytes).toBe(30);
    progress.matched(11);
    expect(progress.inflightBytes).toBe(20);
    expect(send(progress, 20, smallWindow)).toBe(1);
  });

  test('an acknowledgement also covers all earlier requests', () => {
    const progress = replicating(10);
    send(progress, 20);
    progress.matched(13);
    expect(progress).toMatchObject({ inflightCount: 1, inflightBytes: bytesOfEntry });
  });

  test('after a rejection, the leader probes again, but never before the known match', () => {
    const progress = replicating(10);
    send(progress, 20);
    progress.rejected(3);
    expect(progress).toMatchObject({
      state: 'probe',
      match: 10,
      next: 11,
      inflightCount: 0,
      inflightBytes: 0,
    });
  });

  test('a rejection at an index that is known to match is stale', () => {
    const progress = replicating(10);
    expect(progress.isStaleRejection(10)).toBe(true);
    expect(progress.isStaleRejection(11)).toBe(false);
  });

  test('while probing, only a rejection of the latest probe counts', () => {
    const progress = new Progress('S2', 10, 1);
    expect(progress.isStaleRejection(9)).toBe(false);
    expect(progress.isStaleRejection(8)).toBe(true);
    expect(progress.isStaleRejection(10)).toBe(true);
  });

  test('if no request was answered between a heartbeat and its response, an empty request is sent', () => {
    const progress = replicating(10);
    send(progress, 14);
    progress.heartbeatSent(0, 0);
    progress.heartbeatAnswered(0, 0);
    expect(progress.inflightCount).toBe(4);
    expect(send(progress, 14)).toBe(1);
    expect(send(progress, 14)).toBe(0);
  });

  test('if a request was answered between a heartbeat and its response, no empty request is sent', () => {
    const progress = replicating(10);
    send(progress, 14);
    progress.heartbeatSent(0, 0);
    progress.matched(11);
    progress.heartbeatAnswered(0, 0);
    expect(send(progress, 14)).toBe(0);
  });

  test('a new commit index is sent once to a follower that has all entries', () => {
    const progress = replicating(10);
    expect(progress.needsRequest(10, 10, window)).toBe(true);
    progress.sent(10, 0, 10);
    expect(progress.needsRequest(10, 10, window)).toBe(false);
  });

  test('the target for catching up is the commit index at the latest heartbeat', () => {
    const progress = replicating(10);
    expect(progress.catchUpTarget).toBe(Infinity);
    progress.heartbeatSent(12, 0);
    expect(progress.catchUpTarget).toBe(12);
  });

  const operations = fc.array(
    fc.oneof(
      fc.record({ what: fc.constant('matched' as const), at: fc.nat({ max: 30 }) }),
      fc.record({ what: fc.constant('rejected' as const), at: fc.nat({ max: 30 }) }),
      fc.record({ what: fc.constant('heartbeat' as const), at: fc.constant(0) }),
      fc.record({ what: fc.constant('grow' as const), at: fc.nat({ max: 5 }) }),
    ),
    { maxLength: 60 },
  );

  const batch = 3;
  const windows = fc.record({
    maxInflight: fc.integer({ min: 1, max: 6 }),
    maxInflightBytes: fc.integer({ min: 1, max: 100 }),
  });

  test.prop([operations, windows])(
    'match never decreases, match < next <= last index + 1, and the inflight limits are respected',
    (all, { maxInflight, maxInflightBytes }) => {
      const limits = { ...defaultLimits, maxInflight, maxInflightBytes };
      const progress = new Progress('S2', 31, 1);
      let lastIndex = 30;
      let match = 0;
      for (const { what, at } of all) {
        if (what === 'matched') progress.matched(Math.min(at, lastIndex));
        else if (what === 'rejected' && !progress.isStaleRejection(at)) progress.rejected(at);
        else if (what === 'heartbeat') {
          progress.heartbeatSent(0, 0);
          progress.heartbeatAnswered(0, 0);
        } else if (what === 'grow') lastIndex += at;
        send(progress, lastIndex, limits, batch);
        expect(progress.match).toBeGreaterThanOrEqual(match);
        expect(progress.next).toBeGreaterThan(progress.match);
        expect(progress.next).toBeLessThanOrEqual(lastIndex + 1);
        expect(progress.inflightCount).toBeLessThanOrEqual(maxInflight);
        const unanswered = (progress.next - 1 - progress.match) * bytesOfEntry;
        expect(progress.inflightBytes).toBeLessThan(maxInflightBytes + batch * bytesOfEntry);
        if (progress.state === 'replicate') {
          expect(progress.inflightBytes).toBeGreaterThanOrEqual(unanswered);
        }
        ({ match } = progress);
      }
    },
  );
});

test('no entries are sent while exactly `maxInflightBytes` are in flight', () => {
  expect(send(replicating(10), 20, { ...window, maxInflightBytes: 2 * bytesOfEntry })).toBe(2);
});

test('a new follower has not caught up', () => {
  expect(new Progress('S2', 10, 1).caughtUpAt).toBe(-Infinity);
});

test('a stored entry is confirmed only by a response after the given time', () => {
  const progress = replicating(10);
  progress.lastContact = 5;
  expect([progress.hasStored(10, 4), progress.hasStored(10, 5)]).toEqual([true, false]);
});

test('neither a probe nor a retry may be delayed', () => {
  expect(new Progress('S2', 10, 1).canWait).toBe(false);
  const progress = replicating(10);
  send(progress, 11);
  expect(progress.canWait).toBe(true);
  progress.heartbeatSent(0, 0);
  progress.heartbeatAnswered(0, 0);
  expect(progress.canWait).toBe(false);
});

test('after any number of reconnections, the leader probes from the last acknowledged entry', () => {
  const progress = replicating(10);
  send(progress, 20);
  for (const session of [2, 3]) {
    progress.confirmAgain(session);
    expect(progress).toMatchObject({ state: 'probe', match: 0, next: 11 });
  }
});

test('a heartbeat response without a promise gives no lease', () => {
  const progress = replicating(10);
  progress.confirmed(heartbeatResponse({ term: 1, sentAt: 5 }));
  expect(progress.leaseUntil).toBe(-Infinity);
});

test('a follower is catching up until it has the commit index of the previous heartbeat', () => {
  const progress = replicating(10);
  progress.isCatchingUp = true;
  progress.heartbeatSent(11, 0);
  progress.heartbeatSent(12, 0);
  expect(progress.isCatchingUp).toBe(true);
  progress.matched(12);
  progress.heartbeatSent(13, 0);
  expect(progress.isCatchingUp).toBe(false);
});
