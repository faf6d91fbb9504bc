import type { AutopilotStatus, Fault, FaultList, FaultRequest, NodeEvent } from '@quorate/contract';
import { eventually, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { quickElections } from '@quorate/test-kit/clusters/cluster-node';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { io } from 'socket.io-client';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

let cluster: Cluster<HostedNode>;
let leader: HostedNode;
let follower: HostedNode;

beforeAll(async () => {
  cluster = await Cluster.start(HostedNode, 3, {
    QUORATE_CHAOS: 'on',
    RAFT_AUTOPILOT: 'dry-run',
    // Not below the longest election timeout.
    RAFT_AUTOPILOT_DEAD_AFTER_MS: '1000',
    ...quickElections,
  });
  leader = await cluster.settled();
  follower = cluster.nodes.find((node) => node !== leader)!;
});
afterAll(() => cluster[Symbol.asyncDispose]());

const send = (node: HostedNode, method: string, path: string, body?: object) =>
  node.fetch(path, {
    method,
    ...(body && { body: JSON.stringify(body), headers: { 'content-type': 'application/json' } }),
  });
const inject = (node: HostedNode, over: Partial<FaultRequest> = {}) => {
  const peer = cluster.nodes.find((other) => other !== node)!.id;
  const effect = { type: 'cut' };
  const fault = { peer, direction: 'both', effect, owner: 'ann', ttlMs: 60_000, ...over };
  return send(node, 'POST', '/faults', fault);
};

/** Collects all events of a node since its start. */
function eventsOf(node: HostedNode) {
  const events: NodeEvent[] = [];
  const socket = io(node.url, { transports: ['websocket'] });
  socket.on('connect', () => socket.emit('resume', { run: null, seq: 0 }));
  socket.on('events', (batch: { events: NodeEvent[] }) => events.push(...batch.events));
  return { events, [Symbol.dispose]: () => void socket.close() };
}

// Each test starts with the state in which the previous one has ended.

describe('faults over REST', () => {
  it('can be injected, listed with their remaining time, and healed individually', async () => {
    const fault = await success<Fault>(inject(follower, { peer: leader.id }));
    expect(fault).toMatchObject({ id: 'f1', peer: leader.id, owner: 'ann', ttlMs: 60_000 });
    const { faults } = await success<FaultList>(follower.fetch('/faults'));
    expect(faults).toMatchObject([{ id: 'f1', effect: { type: 'cut' } }]);
    expect(faults[0]!.leftMs).toBeLessThan(60_000);
    expect((await follower.status()).faults).toMatchObject([{ id: 'f1' }]);
    const healed = await success<FaultList>(send(follower, 'DELETE', '/faults/f1'));
    expect(healed).toEqual({ faults: [] });
    await failure(send(follower, 'DELETE', '/faults/f1'), 404, 'fault-not-found');
  });

  it('can be healed together, including those of other owners', async () => {
    await success(inject(follower));
    await success(inject(follower, { owner: 'bob', effect: { type: 'delay', ms: 5 } }));
    expect(await success<FaultList>(send(follower, 'DELETE', '/faults'))).toEqual({ faults: [] });
    expect((await follower.status()).faults).toEqual([]);
  });

  it.each<[string, Partial<FaultRequest>]>([
    ['peer', { peer: '' }],
    ['owner', { owner: '' }],
    ['ttlMs', { ttlMs: 3_600_001 }],
    ['effect.ms', { effect: { type: 'delay', ms: 60_001 } }],
    ['effect.chance', { effect: { type: 'loss', chance: 0 } }],
    ['effect.cutMs', { effect: { type: 'flap', cutMs: 1, wholeMs: 100 } }],
  ])('with an invalid %s are refused, and the message names it', async (name, over) => {
    const { message } = await failure(inject(follower, over), 400, 'bad-request');
    expect(message).toContain(name);
  });

  it('are refused between a node and itself', async () => {
    const { message } = await failure(inject(follower, { peer: follower.id }), 400);
    expect(message).toContain('is this node');
  });

  it('are reported when they expire', async () => {
    using reported = eventsOf(follower);
    await success(inject(follower, { effect: { type: 'loss', chance: 0.001 }, ttlMs: 50 }));
    const expired = await until('the fault has expired', () =>
      reported.events.find(({ type, why }) => type === 'fault-healed' && why === 'expired'),
    );
    expect(expired).toMatchObject({ owner: 'ann', effect: { type: 'loss', chance: 0.001 } });
  });
});

describe('a leader that is cut off', () => {
  const newer = { if: [{ key: 'newer', exists: true }] };

  // The requests wait for their time limits at the same time.
  it('is replaced, answers each request in time, and reports whether a write may have been applied', async () => {
    leader = await cluster.settled();
    const others = cluster.nodes.filter((node) => node !== leader);
    await leader.cutOff(others);
    const early = [leader.fetch('/set?key=lost&value=1'), leader.fetch('/get?key=lost')];
    await until('the old leader steps down', async () => (await leader.status()).role !== 'leader');
    await failure(leader.fetch('/health/ready'), 503, 'not-ready');
    expect(await (await leader.fetch('/metrics')).text()).toContain('\nquorate_ready 0\n');
    // It has stepped down, so this write is certainly not applied.
    const late = failure(leader.fetch('/set?key=late&value=1'), 503, 'no-leader');
    const ahead = failure(leader.fetch('/kv/a?consistency=local&minIndex=999999'), 504, 'deadline');
    await cluster.settled(others);
    await eventually(() => success(send(others[0]!, 'PUT', '/kv/newer')));
    const answers = await Promise.all([...early, send(leader, 'POST', '/txn', newer)]);

    for (const { status } of answers) expect(status).toBeOneOf([503, 504]);
    const errors = [...answers.map((answer) => failure(answer, answer.status)), late, ahead];
    expect((await Promise.all(errors)).map(({ outcome }) => outcome)).toEqual([
      'unknown',
      ...Array<string>(4).fill('not-applied'),
    ]);
  });

  it('follows after healing, and has reported its faults', async () => {
    using reported = eventsOf(leader);
    const others = cluster.nodes.filter((node) => node !== leader);
    await success(send(leader, 'DELETE', '/faults'));
    await cluster.settled();
    await failure(leader.fetch('/kv/late'), 404);
    expect(await success(send(leader, 'POST', '/txn', newer))).toMatchObject({ succeeded: true });
    const faults = await until('all faults are reported', () => {
      const all = reported.events.filter(({ owner }) => owner === 'test');
      return all.length < 4 ? null : all;
    });
    expect(faults).toMatchObject([
      ...others.map(({ id }) => ({ type: 'fault-injected', peer: id, direction: 'both' })),
      ...others.map(({ id }) => ({ type: 'fault-healed', peer: id, why: 'healed' })),
    ]);
    expect(faults[0]!.text).toContain('of test started: for 600 s, messages to and from');
  });
});

it('in a dry run, GET /autopilot reports a failed member and why it is not removed yet', async () => {
  leader = await cluster.settled();
  const [dead, other] = cluster.nodes.filter((node) => node !== leader);
  expect(await success(other!.fetch('/autopilot'))).toEqual({ mode: 'dry-run', plan: null });
  await dead!.stop();
  const kept = await until('the member counts as failed', async () => {
    const now = await cluster.settled([leader, other!]);
    const { plan } = await success<AutopilotStatus>(now.fetch('/autopilot'));
    return plan?.keep.find(({ id }) => id === dead!.id);
  });
  expect(kept).toMatchObject({ role: 'voter' });
  expect(kept.silentMs).toBeGreaterThanOrEqual(1000);
  expect(['not-settled', 'min-voters']).toContain(kept.because);
});
