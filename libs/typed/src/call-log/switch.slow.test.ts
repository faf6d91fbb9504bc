import { Readable } from 'node:stream';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { inMemory, RaftNode } from '@quorate/raft';
import { changesFeature } from '@quorate/raft/typed-support';
import { eventually } from '@quorate/test-kit';
import { encode } from '../values/value-codec.js';
import { callsText, encodeCall } from '../calls.js';
import { own } from '../commands.js';
import { machineOf, Replicated } from '../replicated.js';
import { Cluster, open, statesOf, type TestReplica, untilReady } from '../test/cluster.js';
import { expectWarnings } from '../test/warnings.js';

const initial = { stock: {} as Record<string, number> };
type State = typeof initial;
const add = (s: State, sku: string, n: number) => (s.stock[sku] = (s.stock[sku] ?? 0) + n);
const Stock = Replicated(initial, { add });
const Doubling = Replicated(initial, { add: (s, sku: string, n: number) => add(s, sku, 2 * n) });

/** Lacks the feature, so that its cluster keeps a call log. */
class OldStock extends Stock {
  constructor() {
    super();
    Object.defineProperties(machineOf(this), {
      features: { value: ['action:add'] },
      unreadiness: { value: null },
    });
  }
}

async function log({ node }: TestReplica, command: string, key?: string) {
  return (await node.propose(own(Buffer.from(command)), { key })).result;
}

const adding = (n: number) => callsText([encodeCall('add', ['x', n])]);

/** Like a replica that is still applying its log, it takes no part in the comparison. */
function withoutDigest<T extends object>(state: T): T {
  Object.defineProperty(machineOf(state).callLog, 'awaitsSwitch', { value: false });
  return state;
}

async function oldCluster() {
  const cluster = new Cluster('a', 'b', 'c');
  const all = await cluster.startAll(OldStock);
  await log(all[0]!, JSON.stringify({ initial: encode(initial, 'state') }));
  await log(all[0]!, adding(60));
  await log(all[1]!, adding(40), 'order-1');
  return { cluster, all };
}

const thrice = (x: number) => Array.from({ length: 3 }, () => ({ stock: { x } }));

test('the keys of a call log hold after the switch, and a call that is logged after it does not use its key', async () => {
  const { cluster } = await oldCluster();
  const [replica] = await cluster.roll(Stock);
  const { state, node } = replica!;
  expect(await state.withKey('order-1').add('x', 40)).toBe(100);
  expect(node.features.has(changesFeature)).toBe(true);
  expect(await log(replica!, adding(1), 'late')).toBe(false);
  expect(await state.withKey('late').add('x', 1)).toBe(101);
});

test('when all upgraded replicas are ready, no logged call runs again, after a restart or at a new member', async () => {
  const { cluster } = await oldCluster();
  for (const replica of (await cluster.roll(Stock)).reverse()) {
    await replica.node.barrier();
    expect((await untilReady(replica)).node.status.snapshotIndex).toBeGreaterThan(0);
  }
  const WithoutActions = Replicated(initial, {});
  await cluster.roll(WithoutActions);
  await cluster.emptyVolume('c');
  await untilReady(await cluster.start('c', new WithoutActions()));
  expect(await statesOf(await cluster.roll(Doubling))).toEqual(thrice(100));
});

test('a replica that differs from the majority stops serving and leading, and is repaired as it says', async () => {
  const warned = expectWarnings();
  const { cluster } = await oldCluster();
  const odd = await untilReady(await cluster.start('a', new Doubling()));
  const second = await untilReady(await cluster.start('b', new Stock()));
  await odd.node.campaign();
  const third = await cluster.start('c', new Stock());

  await eventually(() => expect(odd.node.unreadiness).toMatch('move its data directory away'));
  await expect(odd.state.read(() => 0)).rejects.toMatchObject({ code: 'state-differs' });
  await expect(odd.state.add('x', 1)).rejects.toMatchObject({ code: 'state-differs' });
  await expect(odd.node.snapshot()).rejects.toThrow('differs');
  await eventually(() => expect(warned).toHaveBeenCalledOnce());
  await eventually(() => expect(odd.node.status.role).toBe('follower'));
  expect(await third.state.add('x', 1)).toBe(101);

  await cluster.emptyVolume('a');
  const repaired = await untilReady(await cluster.start('a', new Doubling()));
  expect(await statesOf([repaired, second, third])).toEqual(thrice(101));
});

test('two replicas that differ wait for the third, and name it, so that the majority wins', async () => {
  const warned = expectWarnings();
  const { cluster } = await oldCluster();
  const odd = await untilReady(await cluster.start('a', new Doubling()));
  const second = await untilReady(await cluster.start('b', new Stock()));
  await cluster.start('c', withoutDigest(new Stock()));

  const waits = expect.stringContaining('waits for the state of c,') as string;
  await eventually(() => expect(warned).toHaveBeenCalledWith(waits, 'QuorateWarning'));
  expect([odd.node.unreadiness, second.node.unreadiness]).toEqual([waits, waits]);

  const third = await untilReady(await cluster.start('c', new Stock()));
  expect(await statesOf([second, third])).toEqual(thrice(100).slice(1));
  await eventually(() => expect(odd.node.unreadiness).toMatch('its state differs'));
});

test.each(['has another state too', 'is removed'])(
  'one of two replicas that differ wins if the third %s',
  async (what) => {
    expectWarnings();
    const { cluster } = await oldCluster();
    const all: TestReplica[] = [
      await cluster.start('a', new Doubling()),
      await cluster.start('b', new Stock()),
    ];
    if (what === 'is removed') {
      await cluster.start('c', withoutDigest(new Stock()));
      await eventually(() => expect(all[0]!.node.unreadiness).toMatch('waits for the state of c,'));
      await all[0]!.node.membership.remove('c');
    } else all.push(await cluster.start('c', new (Replicated(initial, { add: () => 0 }))()));
    const differs = ({ node }: TestReplica) => node.unreadiness?.includes('its state differs');
    await eventually(() => expect(all.filter(differs)).toHaveLength(all.length - 1));
    await untilReady(all.find((replica) => !differs(replica))!);
  },
);

test('until all members can switch, reads work, also of a new field, and actions fail with the remedy', async () => {
  expectWarnings();
  const { cluster } = await oldCluster();
  const Newer = Replicated({ ...initial, sold: 0 }, { add });
  const { state } = await untilReady(await cluster.start('a', new Newer()));
  expect(await state.read((s) => s)).toEqual({ stock: { x: 100 }, sold: 0 });
  await expect(state.add('x', 1)).rejects.toMatchObject({
    code: 'older-member',
    outcome: 'not-applied',
    message: expect.stringContaining('Upgrade b, c') as string,
  });
  for (const id of ['b', 'c']) await untilReady(await cluster.start(id, new Stock()));
  expect(await state.add('x', 1)).toBe(101);
});

test('a logged call that throws fails alone', () => {
  const take = () => {
    throw new RangeError('too few of memory-card');
  };
  const machine = machineOf(new (Replicated(initial, { add, take }))());
  const data = Buffer.from('{"calls":[["take"],["add","x",2]]}');
  expect(machine.apply({ index: 1, term: 1, data })).toEqual([expect.stringMatching('too few'), 2]);
});

/** Written by version 0.1, with the actions `add` and `clear`: add('x', 60), and add('x', 40) with the key order-1. */
const backup = [
  'H4sIAAAAAAAAA91SwY7TMBB1KVCponc4IK1GqxUHp7LTJE0tJNiFA6fdRRWnKAfHdruBNi6Owy6qInHiBxAnJI4ggbR/AH/BD/ABiBPXIifsbr',
  '+BOYxmxjOeeU/vZaUNt2qnLPiqPNF2h/Y7HYRuImfXGt9p/A+E0Bqq1dxwqSSwNSzVMlOmBJasIZfAoKCAgUtpVFkCA+qPh2RIhpRNCCGAIS8E',
  'NwW3uS6AgU8yLmnMvWgU+l4gstCLqcq8yUgF3BeRT30OGIxeKGDwSltlAMPK6KW2CtiML0qFgVtr8qyyqgS2rusUw0xxWxmXJ6ALodxNwu1kXM',
  'qrRCwUN5DW9S2EUOT5XhxNspEIQ9Wgfjo93D+ePum7pNdx0PNCqjNgEQarzBKYj0HoYpbPK/MP0n9CCQZd2bnOizmwolos8AV0WteHXz89+u74',
  'GThhtMpo7Y7Ty/UmfPMruiy3LXcRQt02/Hjwp390fGNLX0lE0ocIoXYYnT/AXwb3ulsNuzTIAhlR4WVZPPYCX448HhPqzWI5EdGYjIMsTNK9qz',
  '8Ofsfffva2RdzTRirj0YQSkp6+P7994jYnsG8Mfw0pHmGKE5gqCylO4Ch7roQLfQyl1eIFYCjzhrngsrLVdvGYwGNuVTt3BpgSgikO08/dd4PN',
  'ZrNpT9lriHh2/8Pbv2Y0bUl9AwAA',
].join('');

test('a backup of version 0.1 opens whole in a release with other actions and a migration', async () => {
  const options = inMemory();
  const source = Readable.from([gunzipSync(Buffer.from(backup, 'base64'))]);
  await RaftNode.restore({
    id: options.id,
    log: options.log,
    snapshots: options.snapshots,
    source,
  });
  const Later = Replicated(
    initial,
    { add },
    { migrations: { 1: { stopsOlderPrograms: false, migrate: (s) => add(s, 'y', 1) } } },
  );
  const { state } = await open(new Later(), options);
  expect(await state.withKey('order-1').add('x', 40)).toBe(100);
  expect(await state.read((s) => s)).toEqual({ stock: { x: 100, y: 1 }, since: new Date(5) });
});

test('a program that lacks the action of a logged call stops its own node, and the others continue', async () => {
  const { cluster, all } = await oldCluster();
  const lacking = async () => {
    const { node } = await cluster.start('c', new (Replicated(initial, {}))());
    await node.closed;
  };
  await expect(lacking()).rejects.toThrow('this program has no such action');
  expect(await log(all[0]!, adding(1))).toEqual([101]);
});
