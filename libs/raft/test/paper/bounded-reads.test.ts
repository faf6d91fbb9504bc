import { describe, expect, test } from 'vitest';
import { heartbeat } from '../cluster/messages.js';
import { Network, withLeader } from '../cluster/network.js';
import { member } from '../cluster/server.js';

/** S1 leads, and its heartbeats have been answered for 500 ms. */
function running(members: ConstructorParameters<typeof Network>[0] = {}): Network {
  const net = new Network(members);
  net.elect('S1');
  net.elapse(500);
  return net;
}

describe('upper bound of the staleness of a server', () => {
  test('staleness is unknown until the leader has committed an entry of its term and a majority answered', () => {
    const net = new Network();
    net.expire('S1');
    while (net.status('S1').role !== 'leader') net.deliver();
    expect(net.staleness('S1')).toBe(Infinity);
    net.settle();
    expect(net.staleness('S1')).toBe(Infinity);
    net.expire('S1');
    net.settle();
    expect(net.staleness('S1')).toBeLessThan(10);
    expect(net.staleness('S2')).toBe(Infinity);
  });

  test('a new leader does not lower staleness before it has committed an entry of its own term', () => {
    const net = running();
    net.propose('S1', 'x');
    net.deliver({ to: 'S2' });
    net.deliver({ from: 'S2' });
    expect(net.status('S1').commitIndex).toBe(3);
    net.isolate('S1');
    net.now += 2000;
    net.expire('S2');
    while (net.status('S2').role !== 'leader') net.deliver();
    for (let beat = 0; beat < 3; beat++) {
      net.take({ type: 'append-request' });
      net.expire('S2');
      net.deliver({ type: 'heartbeat' });
      net.deliver({ type: 'heartbeat-response' });
    }
    expect(net.status('S2').commitIndex).toBe(2);
    expect(net.staleness('S2')).toBeGreaterThan(2000);
    expect(net.staleness('S3')).toBeGreaterThan(2000);
  });

  test('the staleness of the only server of a cluster is 0', () => {
    const net = running({ members: ['S1'] });
    net.now += 300;
    expect(net.staleness('S1')).toBe(0);
  });

  test.each([
    ['the leader', 'S1'],
    ['a follower', 'S2'],
    ['a learner', 'S4'],
  ])('heartbeats limit the staleness of %s to 300 ms', (_, id) => {
    const net = running({ members: ['S1', 'S2', 'S3', member('S4', 'learner')] });
    net.elapse(1000);
    expect(net.staleness(id)).toBeLessThanOrEqual(300);
    expect(net.sent()).toEqual([]);
  });

  test('the reported staleness is never less than the real staleness', () => {
    const net = running();
    const committedAt: number[] = [];
    for (let round = 0; round < 40; round++) {
      net.propose('S1', `${round}`);
      net.take({ to: 'S3', type: 'append-request' });
      net.settle();
      committedAt[net.status('S1').commitIndex] = net.now;
      net.now += 35;
      if (net.server('S1').nextDeadline <= net.now) net.tick('S1');
      const missing = committedAt[net.status('S3').commitIndex + 1] ?? net.now;
      expect(net.staleness('S3')).toBeGreaterThanOrEqual(net.now - missing);
    }
    expect(net.staleness('S3')).toBeGreaterThan(0);
  });

  test('staleness grows at an isolated follower and at a leader without a majority', () => {
    const net = running();
    net.isolate('S3');
    const before = net.staleness('S3');
    net.elapse(400);
    expect(net.staleness('S3')).toBe(before + 400);
    net.isolate('S1');
    const leader = net.staleness('S1');
    net.now += 400;
    expect(net.staleness('S1')).toBe(leader + 400);
  });

  test('heartbeats of a leader without a majority do not lower the staleness of its followers', () => {
    const net = running({ members: ['S1', 'S2', 'S3', 'S4', 'S5'] });
    for (const id of ['S3', 'S4', 'S5']) {
      net.cut('S1', id);
      net.cut('S2', id);
    }
    net.elapse(900);
    expect(net.status('S2').leader).toBe('S1');
    expect(net.staleness('S2')).toBeGreaterThanOrEqual(900);
  });

  test('staleness includes the time during which the machine was suspended', () => {
    const net = running();
    net.suspend('S2', 5000);
    expect(net.staleness('S2')).toBeGreaterThanOrEqual(5000);
  });

  test('a heartbeat that echoes a clock value from before a restart is not used for staleness', () => {
    const net = running();
    net.expire('S1');
    const old = net.take({ to: 'S2', type: 'heartbeat' });
    net.now += 10;
    net.restart('S2');
    for (const envelope of old) net.hand(envelope);
    expect(net.staleness('S2')).toBe(Infinity);
  });

  test('a heartbeat that echoes a clock value of the future is not used for staleness', () => {
    const net = running();
    net.isolate('S2');
    const before = net.staleness('S2');
    net.receive('S2', 'S1', heartbeat({ term: 2, echo: 2 ** 45, known: 2 }));
    expect(net.staleness('S2')).toBe(before);
  });

  test('with a leader of an earlier version staleness stays unknown', () => {
    const net = new Network();
    net.receive('S2', 'S1', heartbeat({ term: 2 }));
    expect(net.staleness('S2')).toBe(Infinity);
    expect(net.status('S2').leader).toBe('S1');
  });
});

test('heartbeats carry no commit report before a quorum has confirmed one of them', () => {
  const net = withLeader();
  net.expire('S1');
  expect(net.sent({ to: 'S2' })).toMatchObject([{ known: 0, quorumAgeMs: 0 }]);
});

test('an echo that arrives in the millisecond of the start is used for staleness', () => {
  const net = new Network();
  net.receive('S1', 'S2', heartbeat({ term: 1, commit: 1 }));
  const [response] = net.sent().filter((sent) => sent.type === 'heartbeat-response');
  net.receive('S1', 'S2', heartbeat({ term: 1, known: 1, echo: response!.clock, quorumAgeMs: 7 }));
  expect(net.staleness('S1')).toBe(7);
});
