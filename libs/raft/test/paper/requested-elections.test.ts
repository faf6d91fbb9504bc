import { describe, expect, test } from 'vitest';
import { heartbeat } from '../cluster/messages.js';
import { type Network, withLeader } from '../cluster/network.js';

describe('an election that a caller requests', () => {
  test.each<[string, (net: Network) => void]>([
    ['not-bootstrapped', (net) => net.wipe('S2')],
    ['removed', (net) => net.step('S2', { type: 'retire', isRetired: true })],
    ['storage-fault', (net) => net.stallDisk('S2')],
  ])('is rejected with `%s` by a server in that state', (refusal, prepare) => {
    const net = withLeader();
    prepare(net);
    expect(net.answer('S2', net.campaign('S2'))).toMatchObject({ refusal });
  });

  test.each([
    ['continues despite a heartbeat within the shortest election timeout', 499, 2, 'pre-candidate'],
    ['ends with a heartbeat after the shortest election timeout', 500, 2, 'follower'],
    ['ends with a heartbeat of a later term', 0, 3, 'follower'],
  ])('%s', (_, afterMs, term, role) => {
    const net = withLeader();
    net.campaign('S2');
    net.now += afterMs;
    net.receive('S2', 'S1', heartbeat({ term }));
    expect(net.status('S2')).toMatchObject({ role, term });
  });
});
