import { describe, expect, test } from 'vitest';
import { noConfiguration } from '../../src/core/configuration.js';
import { heartbeatResponse, voteRequest } from '../cluster/messages.js';
import { Network, type NetworkOptions, roles } from '../cluster/network.js';
import { member } from '../cluster/server.js';

describe('§5.2 a cluster of one server', () => {
  test('the only server of a cluster elects itself at once and commits without other servers', () => {
    const net = new Network({ members: ['S1'] });
    net.expire('S1');
    expect(net.now).toBe(0);
    expect(net.status('S1')).toMatchObject({ role: 'leader', term: 2, commitIndex: 2 });
    net.propose('S1', 'x');
    expect(net.applied('S1')).toEqual(['x']);
  });

  test('the only server of a cluster leads again at once after a restart, with all its entries', () => {
    const net = new Network({ members: ['S1'] });
    net.expire('S1');
    net.propose('S1', 'x');
    net.restart('S1');
    net.expire('S1');
    expect(net.status('S1')).toMatchObject({ role: 'leader', term: 3 });
    expect(net.applied('S1')).toEqual(['x']);
  });
});

describe('§5.2 bootstrap', () => {
  const bootstrap = { type: 'bootstrap', id: 1, member: member('S1') } as const;

  test('a server without a cluster starts no election and refuses requests', () => {
    const net = new Network({ members: [] });
    net.addBlank('S1');
    expect(net.server('S1').core.nextDeadline()).toBe(Infinity);
    expect(net.answer('S1', net.propose('S1', 'x'))).toMatchObject({ refusal: 'not-bootstrapped' });
    expect(net.answer('S1', net.read('S1'))).toMatchObject({ refusal: 'not-bootstrapped' });
  });

  test('bootstrapping a server makes it the only voter and the leader', () => {
    const net = new Network({ members: [] });
    net.addBlank('S1');
    net.step('S1', bootstrap);
    expect(net.status('S1')).toMatchObject({ role: 'leader', term: 2, commitIndex: 2 });
    expect(net.status('S1').configuration).toMatchObject({ index: 1, members: [{ id: 'S1' }] });
  });

  test('a server can be bootstrapped only once', () => {
    const net = new Network({ members: [] });
    net.addBlank('S1');
    net.step('S1', bootstrap);
    net.step('S1', { ...bootstrap, id: 2 });
    expect(net.answer('S1', 2)).toMatchObject({ refusal: 'already-bootstrapped' });
  });

  test('an unexpected answer of another server does not prevent bootstrapping', () => {
    const net = new Network({ members: [] });
    net.addBlank('S1');
    net.receive('S1', 'S2', heartbeatResponse({ term: 7 }));
    net.step('S1', bootstrap);
    expect(net.status('S1').role).toBe('leader');
  });

  describe('with several initial members', () => {
    const others = [member('S2'), member('S3')];
    const bootstrapped = (elections: NetworkOptions['elections'] = {}): Network => {
      const net = new Network({ members: [], elections });
      for (const id of ['S1', 'S2', 'S3']) net.addBlank(id);
      net.step('S1', { ...bootstrap, others });
      return net;
    };

    test('all initial members are voters, and the bootstrapped server becomes the leader', () => {
      const net = bootstrapped();
      net.elapse(500);
      expect(net.status('S1')).toMatchObject({ role: 'leader', commitIndex: 2 });
      for (const id of ['S1', 'S2', 'S3']) {
        expect(roles(net, id)).toEqual({ S1: 'voter', S2: 'voter', S3: 'voter' });
      }
    });

    test('a new cluster commits nothing without a majority of its initial members', () => {
      const net = bootstrapped();
      net.isolate('S1');
      net.elapse(10_000);
      expect(net.status('S1')).toMatchObject({ commitIndex: 0, lastIndex: 1 });
    });

    test('the bootstrap continues after a restart of the bootstrapped server, even with priority 0', () => {
      const net = bootstrapped({ S1: { priority: 0 } });
      net.isolate('S1');
      net.elapse(3000);
      net.restart('S1');
      net.heal();
      net.elapse(5000);
      expect(net.status('S1')).toMatchObject({ role: 'leader', commitIndex: 2 });
    });
  });
});

describe('the first configuration', () => {
  const input = { type: 'bootstrap', id: 1, member: member('S1') } as const;

  function withBlankServer(): Network {
    const net = new Network({ members: [] });
    net.addBlank('S1');
    return net;
  }

  test('is acknowledged with its index and term, and the election waits for connections', () => {
    const net = withBlankServer();
    net.step('S1', { ...input, others: [member('S2')] });
    expect(net.answer('S1', 1)).toEqual({ type: 'appended', id: 1, index: 1, term: 1 });
    expect(net.status('S1')).toMatchObject({ role: 'follower', electionInMs: 100 });
    expect(net.status('S1').configuration).not.toHaveProperty('replacedAt');
  });

  test('of a single server starts an election without a pre-vote', () => {
    const net = withBlankServer();
    net.step('S1', input);
    expect(net.events('S1', 'election-started')).toMatchObject([{ preVote: false }]);
  });

  test('is rejected by a blank server that has voted in another cluster', () => {
    const net = withBlankServer();
    net.receive('S1', 'S2', voteRequest({ term: 2 }));
    net.step('S1', input);
    expect(net.answer('S1', 1)).toMatchObject({ refusal: 'already-bootstrapped' });
  });

  test('after a restore records the index at which the new cluster begins', () => {
    const net = withBlankServer();
    const { snapshots, disk } = net.server('S1');
    const base = { index: 7, term: 1 };
    const restored = { backup: 'backup', address: '' };
    snapshots.save({ ...base, configuration: { ...noConfiguration, restored } }, []);
    disk.apply([{ id: 0, hardState: { term: 1, votedFor: null }, base, commit: 7, entries: [] }]);
    net.restart('S1');
    net.step('S1', input);
    expect(net.status('S1').configuration).toMatchObject({ restored, replacedAt: 8 });
  });
});
