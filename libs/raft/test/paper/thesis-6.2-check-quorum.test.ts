import { describe, expect, test } from 'vitest';
import { heartbeat } from '../cluster/messages.js';
import { joining, Network, roles, withLeader } from '../cluster/network.js';
import { member } from '../cluster/server.js';

const five = ['S1', 'S2', 'S3', 'S4', 'S5'];

describe('thesis §6.2 a leader without a majority steps down', () => {
  test('a leader steps down when it has had no majority for the longest election timeout', () => {
    const net = withLeader();
    net.isolate('S1');
    net.elapse(900);
    expect(net.status('S1').role).toBe('leader');
    net.elapse(300);
    expect(net.status('S1')).toMatchObject({ role: 'follower', leader: null, term: 2 });
    expect(net.events('S1', 'stepped-down')).toMatchObject([{ reason: 'lost-quorum' }]);
  });

  test.each([
    [3, 1],
    [4, 1],
    [5, 2],
  ])(
    'in a cluster of %i, a leader stays if %i followers fail, and not if one more fails',
    (size, missing) => {
      const net = withLeader({ members: five.slice(0, size) });
      net.isolate(...five.slice(1, 1 + missing));
      net.elapse(5000);
      expect(net.status('S1').role).toBe('leader');
      net.isolate(...five.slice(1, 2 + missing));
      net.elapse(1200);
      expect(net.status('S1').role).toBe('follower');
    },
  );

  test('answers of learners do not keep a leader in its role', () => {
    const net = withLeader({ members: ['S1', 'S2', 'S3', member('S4', 'learner')] });
    net.isolate('S2', 'S3');
    net.elapse(1200);
    expect(net.status('S1').role).toBe('follower');
  });

  test('the only server of a cluster stays leader', () => {
    const net = withLeader({ members: ['S1'] });
    net.elapse(10_000);
    expect(net.status('S1')).toMatchObject({ role: 'leader', term: 2 });
  });

  test('a leader that reaches one follower only does not prevent a connected majority from electing', () => {
    // openraft#2080: S1 reaches only S2. S2 reaches all servers.
    const net = withLeader({ members: five });
    for (const id of ['S3', 'S4', 'S5']) net.cut('S1', id);
    net.elapse(5000);
    expect(net.status('S1').role).not.toBe('leader');
    const leader = five.find((id) => net.status(id).role === 'leader')!;
    net.propose(leader, 'x');
    net.settle();
    expect(net.applied('S2')).toEqual(['x']);
  });

  test('a leader that reaches a majority stays, although other servers cannot reach it', () => {
    // The partial failure of Cloudflare's etcd cluster in November 2020.
    const net = withLeader({ members: five });
    for (const id of ['S4', 'S5']) {
      net.cut('S1', id);
      net.cut('S2', id);
    }
    net.elapse(10_000);
    expect(net.status('S1')).toMatchObject({ role: 'leader', term: 2 });
  });

  test('a waiting read is refused when the leader steps down', () => {
    const net = withLeader();
    net.isolate('S1');
    const read = net.read('S1');
    net.elapse(1200);
    expect(net.answer('S1', read)).toMatchObject({ refusal: 'leadership-lost' });
  });
});

describe('a server whose own process was paused', () => {
  test('a leader that was paused processes waiting answers before it checks its majority', () => {
    const net = withLeader();
    net.now += 10_000;
    net.tick('S1');
    expect(net.status('S1').role).toBe('leader');
    net.settle();
    net.elapse(2000);
    expect(net.status('S1')).toMatchObject({ role: 'leader', term: 2 });
  });

  test('a leader gives the voters that it has just added time to answer', () => {
    const net = new Network({ members: ['S1', 'S2', 'S3'] });
    net.elect('S1');
    for (const id of ['S4', 'S5']) net.addBlank(id);
    net.elapse(5000);
    net.change('S1', [
      ...['S4', 'S5'].flatMap((id) => [joining(id), { type: 'promote', id } as const]),
      { type: 'remove', id: 'S2' },
      { type: 'remove', id: 'S3' },
    ]);
    net.tick('S1');
    expect(net.status('S1').role).toBe('leader');
    net.elapse(2000);
    expect(net.status('S1')).toMatchObject({ role: 'leader', term: 2 });
    expect(roles(net, 'S1')).toEqual({ S1: 'voter', S4: 'voter', S5: 'voter' });
  });

  test('a leader without a majority steps down within 200 ms after a pause', () => {
    const net = withLeader();
    net.isolate('S1');
    net.now += 10_000;
    net.tick('S1');
    net.elapse(200);
    expect(net.status('S1').role).toBe('follower');
  });

  test('repeated pauses do not keep a leader without a majority in its role', () => {
    const net = withLeader();
    net.isolate('S1');
    for (let i = 0; i < 20; i++) {
      net.now += 250;
      net.tick('S1');
    }
    expect(net.events('S1', 'stepped-down')).toMatchObject([{ reason: 'lost-quorum' }]);
  });

  test('a pause does not shorten the time in which a new leader must reach a majority', () => {
    const net = new Network();
    net.expire('S1');
    while (net.status('S1').role !== 'leader') net.deliver();
    net.isolate('S1');
    net.now += 250;
    net.tick('S1');
    net.elapse(700);
    expect(net.status('S1').role).toBe('leader');
    net.elapse(100);
    expect(net.status('S1').role).toBe('follower');
  });

  test('a follower that was paused waits for messages of its leader before it starts an election', () => {
    const net = withLeader();
    net.now += 10_000;
    net.tick('S2');
    expect(net.status('S2').role).toBe('follower');
    net.tick('S1');
    net.settle();
    expect(net.status('S2')).toMatchObject({ leader: 'S1', term: 2 });
  });

  test('a follower that was paused starts an election if no message of a leader arrives', () => {
    const net = withLeader();
    net.isolate('S2');
    net.now += 10_000;
    net.tick('S2');
    net.elapse(100);
    expect(net.status('S2').role).toBe('pre-candidate');
  });

  test('a follower without a leader starts an election even if all its ticks are late', () => {
    const net = withLeader();
    net.isolate('S2');
    for (let i = 0; i < 20; i++) {
      net.now += 900;
      net.tick('S2');
    }
    expect(net.events('S2', 'election-started').length).toBeGreaterThan(0);
  });
});

describe('a server whose disk fails', () => {
  test('a leader with a failed disk steps down, and another server is elected', () => {
    const net = withLeader();
    net.slowDisk('S1');
    net.propose('S1', 'x');
    net.failWrite('S1');
    expect(net.status('S1')).toMatchObject({ role: 'follower', storageFault: 'failed', term: 2 });
    expect(net.events('S1', 'stepped-down')).toMatchObject([{ reason: 'storage-fault' }]);
    net.elapse(3000);
    expect(['S2', 'S3'].map((id) => net.status(id).role)).toContain('leader');
  });

  test('a leader with a stalled disk steps down, and another server is elected', () => {
    const net = withLeader();
    net.slowDisk('S1');
    net.propose('S1', 'x');
    net.stallDisk('S1');
    expect(net.status('S1')).toMatchObject({ role: 'follower', storageFault: 'stalled', term: 2 });
    expect(net.events('S1', 'stepped-down')).toMatchObject([{ reason: 'storage-fault' }]);
    net.elapse(3000);
    expect(['S2', 'S3'].map((id) => net.status(id).role)).toContain('leader');
    net.persist('S1');
    net.elapse(300);
    net.persist('S1');
    expect(net.status('S1')).toMatchObject({ role: 'follower', storageFault: null });
  });

  test('a server reports each change of its storage fault once', () => {
    const net = withLeader();
    net.slowDisk('S1');
    net.propose('S1', 'x');
    net.stallDisk('S1');
    net.failWrite('S1');
    net.failWrite('S1');
    net.persist('S1');
    const faults = net.events('S1', 'storage-fault').map(({ fault }) => fault);
    expect(faults).toEqual(['stalled', 'failed', null]);
  });

  test('a follower with a storage fault refuses writes but answers reads', () => {
    const net = withLeader();
    net.slowDisk('S2');
    net.propose('S1', 'x');
    net.settle();
    net.stallDisk('S2');
    const write = net.propose('S2', 'y');
    const change = net.change('S2', joining('S4'));
    for (const id of [write, change]) {
      expect(net.answer('S2', id)).toMatchObject({ type: 'refused', refusal: 'storage-fault' });
    }
    const read = net.read('S2');
    net.settle();
    expect(net.answer('S2', read)).toMatchObject({ type: 'readable' });
  });

  test('a server with a storage fault starts no election until a write succeeds', () => {
    const net = new Network();
    net.slowDisk('S1');
    net.receive('S1', 'S2', heartbeat({ term: 3 }));
    net.failWrite('S1');
    net.isolate('S1');
    net.elapse(5000);
    expect(net.events('S1', 'election-started')).toEqual([]);
    expect(net.status('S1').electionInMs).toBeNull();
    net.persist('S1');
    expect(net.status('S1').storageFault).toBeNull();
    net.elapse(1000);
    expect(net.events('S1', 'election-started').length).toBeGreaterThan(0);
  });

  test('a follower with a storage fault accepts no entries but keeps its leader', () => {
    const net = withLeader();
    net.slowDisk('S2');
    net.propose('S1', 'x');
    net.settle();
    net.failWrite('S2');
    for (let i = 0; i < 10; i++) net.propose('S1', `${i}`);
    net.settle();
    expect(net.status('S2')).toMatchObject({ lastIndex: 3, leader: 'S1' });
    net.elapse(3000);
    expect(net.status('S1')).toMatchObject({ role: 'leader', term: 2 });
    net.persist('S2');
    net.elapse(300);
    net.persist('S2');
    net.elapse(300);
    expect(net.log('S2')).toEqual(net.log('S1'));
  });
});

test('a follower that was paused delays its election by one heartbeat interval', () => {
  const net = withLeader();
  net.now += 5000;
  net.tick('S2');
  expect(net.status('S2').electionInMs).toBe(100);
});
