import { describe, expect, test } from 'vitest';
import { Network, withLeader } from '../cluster/network.js';
import { member } from '../cluster/server.js';

describe('the status of a server', () => {
  test('a follower reports the time since it heard its leader, and until its election', () => {
    expect(new Network().status('S2').leaderContactMs).toBeNull();
    const net = withLeader();
    net.now += 30;
    expect(net.status('S2')).toMatchObject({ leaderContactMs: 30, electionInMs: 745, peers: [] });
  });

  test('a leader reports only the contact times of its followers', () => {
    const net = withLeader();
    net.transfer('S1', 'S2');
    net.settle();
    net.now += 30;
    expect(net.status('S2')).toMatchObject({
      leaderContactMs: null,
      electionInMs: null,
      peers: [{ lastContactMs: 30 }, { lastContactMs: 30 }],
    });
  });

  test('a follower lags once it has lacked a committed entry for four heartbeats and an election timeout', () => {
    const net = withLeader();
    net.elapse(100);
    net.isolate('S3');
    net.propose('S1', 'x');
    net.elapse(1400);
    expect(net.status('S1').lagging).toEqual([]);
    net.elapse(1);
    expect(net.status('S1').lagging).toEqual(['S3']);
  });

  test('a follower lags after a reconnection until it has confirmed its log', () => {
    const net = withLeader();
    net.elapse(100);
    net.step('S1', { type: 'connection-changed', peer: 'S3', connected: true });
    expect(net.status('S1').lagging).toEqual(['S3']);
    net.elapse(100);
    expect(net.status('S1').lagging).toEqual([]);
  });

  test('the core exposes its vote, leader, disk and snapshot', () => {
    const net = withLeader();
    net.takeSnapshot('S2');
    net.stallDisk('S2');
    const { votedFor, leader, storageFault, isBlank, durableIndex, snapshot } =
      net.server('S2').core;
    expect([votedFor, leader, storageFault, isBlank, durableIndex, snapshot?.index]).toEqual([
      'S1',
      'S1',
      'stalled',
      false,
      2,
      2,
    ]);
  });

  test('a member that is being removed is leaving, and remains in the committed configuration', () => {
    const net = withLeader();
    const { core } = net.server('S1');
    const { leaving: nobody } = net.server('S2').core;
    expect(nobody).toEqual([]);
    expect(core.leaving).toBe(nobody);
    net.change('S1', { type: 'remove', id: 'S3' });
    expect(core.configuration.members).toHaveLength(2);
    expect(core.committedConfiguration.members).toHaveLength(3);
    const { leaving } = core;
    expect(leaving).toEqual([member('S3')]);
    net.tick('S1');
    expect(core.leaving).toBe(leaving);
    net.settle();
    expect(core.leaving).toBe(nobody);
  });
});
