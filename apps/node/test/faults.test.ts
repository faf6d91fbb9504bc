import type { Fault, FaultList, FaultRequest, NodeEvent } from '@quorate/contract';
import { io } from 'socket.io-client';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { eventually, until } from '../../../tools/test-kit/index.mjs';
import { Cluster } from './cluster.js';
import { quickElections } from './cluster-node.js';
import { HostedNode } from './hosted-node.js';
import { failure, success } from './http-assertions.js';

let cluster: Cluster<HostedNode>;
let leader: HostedNode;
let follower: HostedNode;

beforeAll(async () => {
  cluster = await Cluster.start(HostedNode, 3, { QUORATE_CHAOS: 'on', ...quickElections });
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

  it('that cut off the leader cause a new election, and the old leader follows after healing', async () => {
    using leaderEvents = eventsOf(leader);
    const others = cluster.nodes.filter((node) => node !== leader);
    for (const { id } of others) await success(inject(leader, { peer: id }));
    await until('the others elect another leader', async () => {
      const statuses = await Promise.all(others.map((node) => node.status()));
      return statuses.some(({ role }) => role === 'leader');
    });
    await until('the old leader steps down', async () => (await leader.status()).role !== 'leader');
    await success(send(leader, 'DELETE', '/faults'));
    await cluster.settled();
    const faults = await until('all faults are reported', () => {
      const all = leaderEvents.events.filter(({ type }) => type.startsWith('fault-'));
      return all.length < 4 ? null : all;
    });
    expect(faults).toMatchObject([
      { type: 'fault-injected', peer: others[0]!.id, owner: 'ann', direction: 'both' },
      { type: 'fault-injected', peer: others[1]!.id },
      { type: 'fault-healed', peer: others[0]!.id, why: 'healed' },
      { type: 'fault-healed', peer: others[1]!.id, why: 'healed' },
    ]);
    expect(faults[0]!.text).toContain('of ann started: for 60 s, messages to and from');
  });

  it('that cut off a node keep it from answering a read-only transaction', async () => {
    const cutOff = await cluster.settled();
    const others = cluster.nodes.filter((node) => node !== cutOff);
    for (const { id } of others) await success(inject(cutOff, { peer: id }));
    await until(
      'the others give up their leader',
      async () => (await others[0]!.status()).leader?.id !== cutOff.id,
    );
    await eventually(() => success(send(others[0]!, 'PUT', '/kv/newer')));
    const read = { if: [{ key: 'newer', exists: true }] };
    expect((await send(cutOff, 'POST', '/txn', read)).status).toBeOneOf([503, 504]);
    await success(send(cutOff, 'DELETE', '/faults'));
    await cluster.settled();
    expect(await success(send(cutOff, 'POST', '/txn', read))).toMatchObject({ succeeded: true });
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

it('a node without QUORATE_CHAOS=on refuses faults, and the message names the variable', async () => {
  await using plain = await Cluster.prepare(HostedNode, 1);
  const [node] = plain.nodes as [HostedNode];
  await node.start();
  for (const answer of [node.fetch('/faults'), inject(node), send(node, 'DELETE', '/faults')]) {
    const { message } = await failure(answer, 404, 'chaos-off');
    expect(message).toContain('QUORATE_CHAOS=on');
  }
  expect((await node.status()).faults).toBeNull();
});
