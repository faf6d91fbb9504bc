import { describe, expect, test } from 'vitest';
import { defaultLimits, defaultTiming } from '../../src/core/options.js';
import { Network, withLeader } from '../cluster/network.js';

describe('the timers of a server', () => {
  test.each([
    ['heartbeat', 'S1'],
    ['election', 'S2'],
  ])('a tick before the deadline starts no %s', (_, id) => {
    const net = withLeader();
    net.now = net.server(id).nextDeadline - 1;
    net.tick(id);
    expect(net.sent()).toEqual([]);
  });

  test('a tick that is late by exactly one heartbeat interval does not count as a pause', () => {
    const net = new Network();
    net.now = net.server('S1').nextDeadline + 100;
    net.tick('S1');
    expect(net.server('S1').core.role).toBe('pre-candidate');
  });

  test.each([
    [600, 600],
    [100, 500],
  ])(
    'with a lease promised until 500, setting the election deadline to %i moves it to %i',
    (wanted, deadline) => {
      const { core } = new Network({ leaseReads: true }).server('S1');
      core.setElectionDeadline(wanted);
      expect(core.nextDeadline()).toBe(deadline);
    },
  );

  test.each([
    [20, 20],
    [200, 100],
  ])(
    'after the heartbeat interval changes to %i ms, the next heartbeat is due in %i ms',
    (heartbeatMs, dueInMs) => {
      const net = withLeader();
      net.step('S1', {
        type: 'reconfigure',
        timing: { ...defaultTiming, heartbeatMs },
        limits: defaultLimits,
      });
      expect(net.server('S1').nextDeadline).toBe(net.now + dueInMs);
    },
  );

  test('a leadership transfer ends at its own deadline, between two heartbeats', () => {
    const net = withLeader();
    net.now += 30;
    net.isolate('S2');
    net.transfer('S1', 'S2');
    net.elapse(999);
    expect(net.status('S1').transferTo).toBe('S2');
    net.elapse(1);
    expect(net.status('S1').transferTo).toBeNull();
  });
});
