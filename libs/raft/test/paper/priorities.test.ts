import { describe, expect, test } from 'vitest';
import { defaultTiming } from '../../src/core/options.js';
import { Network, type NetworkOptions, withLeader } from '../cluster/network.js';

const leaderOf = (net: Network) =>
  net.ids.find((id) => net.server(id).isUp && net.status(id).role === 'leader');

/** S3 has the highest priority, although S1 has the shortest random election timeout. */
const preferringS3: NetworkOptions = {
  elections: { S1: { priority: 2 }, S2: { priority: 4 }, S3: { priority: 10 } },
};

describe('elections between servers with different priorities', () => {
  test('each priority step below 10 delays an election by a tenth of the shortest timeout', () => {
    const plain = new Network();
    const net = new Network(preferringS3);
    const extra = (id: string) => net.status(id).electionInMs! - plain.status(id).electionInMs!;
    expect(extra('S3')).toBe(0);
    expect(extra('S2')).toBeCloseTo(300);
    expect(extra('S1')).toBeCloseTo(400);
  });

  test('the server with the highest priority is elected, even if others have shorter timeouts', () => {
    const net = new Network(preferringS3);
    net.elapse(3000);
    expect(leaderOf(net)).toBe('S3');
  });

  test('the server with the highest priority is elected after the leader’s connections close', () => {
    const net = new Network({ elections: { S2: { priority: 1 }, S3: { priority: 10 } } });
    net.elect('S1');
    net.crash('S1');
    net.disconnect('S2', 'S1');
    net.disconnect('S3', 'S1');
    net.elapse(300);
    expect(leaderOf(net)).toBe('S3');
  });

  test('the server with the next lower priority is elected when the preferred one is down', () => {
    const net = new Network(preferringS3);
    net.crash('S3');
    net.elapse(3000);
    expect(leaderOf(net)).toBe('S2');
  });

  test('the priority delays only the first election attempt after the loss of a leader', () => {
    const net = new Network(preferringS3);
    const [shortest, longest] = defaultTiming.electionMs;
    net.isolate('S1');
    expect(net.status('S1').electionInMs).toBeGreaterThan((shortest + longest) / 2);
    net.expire('S1');
    expect(net.status('S1').electionInMs).toBeLessThanOrEqual((shortest + longest) / 2);
    net.heal();
    net.elect('S3');
    net.elapse(200);
    expect(net.status('S1').electionInMs).toBeGreaterThan((shortest + longest) / 2);
  });

  test('a server with an outdated log is not elected, even with the highest priority', () => {
    const net = new Network({ ...preferringS3, logs: { S1: [1, 2], S2: [1, 2], S3: [1] } });
    net.elapse(4000);
    expect(leaderOf(net)).toBe('S2');
  });
});

describe('priority 0', () => {
  const onlyS1Campaigns: NetworkOptions = {
    elections: { S2: { priority: 0 }, S3: { priority: 0 } },
  };

  test('a server with priority 0 starts no election', () => {
    const net = new Network(onlyS1Campaigns);
    net.elect('S1');
    net.crash('S1');
    net.elapse(20_000);
    expect(leaderOf(net)).toBeUndefined();
    expect(net.status('S2')).toMatchObject({ role: 'follower', leader: null, electionInMs: null });
  });

  test('a server with priority 0 votes, and accepts a leadership transfer', () => {
    const net = new Network(onlyS1Campaigns);
    net.elect('S1');
    net.transfer('S1', 'S2');
    net.settle();
    expect(leaderOf(net)).toBe('S2');
  });

  test('a server with priority 0 leads if it is the only voter', () => {
    const net = new Network({ members: ['S1'], elections: { S1: { priority: 0 } } });
    net.elapse(1);
    expect(leaderOf(net)).toBe('S1');
  });
});

test('the only voter leads again after a restart, even with priority 0', () => {
  const net = withLeader({ members: ['S1'], elections: { S1: { priority: 0 } } });
  net.propose('S1', 'x');
  net.restart('S1');
  net.elapse(0);
  expect(net.status('S1').role).toBe('leader');
});

test('the priority also delays the early election after a closed connection', () => {
  const net = withLeader({ elections: { S2: { priority: 8 } } });
  net.disconnect('S2', 'S1');
  expect(net.status('S2').electionInMs).toBeCloseTo(55 + 100);
});
