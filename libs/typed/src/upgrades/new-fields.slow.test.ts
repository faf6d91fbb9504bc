import { fc, test } from '@quorate/test-kit/properties';
import _ from 'lodash';
import { expect, it } from 'vitest';
import { inMemory } from '@quorate/raft';
import { eventually } from '@quorate/test-kit';
import { encode } from '../values/value-codec.js';
import { type LoggedChange, encodeChange } from '../changes/change.js';
import { Workspace } from '../changes/workspace.js';
import { encodeCommand } from '../commands.js';
import type { ReplicatedOptions } from '../definition.js';
import { machineOf, Replicated } from '../replicated.js';
import { Cluster, open, statesOf, untilReady } from '../test/cluster.js';
import { expectWarnings } from '../test/warnings.js';
import type { TypedMachine } from '../typed-machine.js';
import { nextStep } from './upgrader.js';

function log(machine: TypedMachine, change: LoggedChange | Uint8Array): TypedMachine {
  const { version } = machine.history;
  const body = change instanceof Uint8Array ? change : encodeChange(change)!;
  const data = encodeCommand({ from: 'a', type: 'change', version, needMs: 0 }, body);
  machine.apply({ index: version + 1, term: 1, data });
  return machine;
}

/** Starts a program on a snapshot of the previous one, and logs all its steps. */
function release(from: TypedMachine | null, initial: object, options?: ReplicatedOptions<object>) {
  const machine = machineOf(new (Replicated(initial, {}, options))());
  if (from !== null) {
    const restoration = machine.restore();
    for (const chunk of from.snapshot()) restoration.write(chunk);
    restoration.finish();
  }
  while (machine.needsMigration || machine.needsInitial) log(machine, nextStep(machine));
  return machine;
}

function remove(machine: TypedMachine, path: string): TypedMachine {
  const workspace = new Workspace(machine.stored.root);
  workspace.run((state) => _.unset(state, path));
  return log(machine, { patch: workspace.patch() });
}

const compatible = (migrate: CallableFunction) => ({ stopsOlderPrograms: false, migrate });

const paths = fc.array(fc.constantFrom('a', 'b', 'c'), { minLength: 1, maxLength: 3 });
const events = fc.array(fc.tuple(fc.constantFrom('add', 'delete', 'roll back'), paths), {
  size: 'medium',
  maxLength: 20,
});

test.prop([events])(
  'each field that a release adds at any depth arrives once, whatever actions delete and rollbacks start',
  (all) => {
    const initials: object[] = [{}];
    const model = {};
    let machine = release(null, {});
    for (const [event, path] of all) {
      const [latest, parent] = [initials.at(-1)!, path.slice(0, -1)];
      const has = (object: object) => parent.length === 0 || _.has(object, parent);
      if (event === 'delete') {
        _.unset(model, path);
        remove(machine, path.join('.'));
      } else if (event === 'roll back') machine = release(machine, initials.at(-2) ?? latest);
      else if (has(latest) && !_.has(latest, path)) {
        if (has(model)) _.set(model, path, {});
        initials.push(_.set(_.cloneDeep(latest), path, {}));
        machine = release(machine, initials.at(-1)!);
      }
      expect(machine.stored.root).toEqual(model);
    }
  },
);

it('a field that a release adds below the top can be counted', async () => {
  const first = await open(new (Replicated({ stats: { orders: 1 } }, {}))());
  await statesOf([first]);
  await first.node.close();
  const Second = Replicated(
    { stats: { orders: 0, refunds: 0 } },
    { refund: (s) => ++s.stats.refunds },
  );
  const second = await open(new Second(), { ...first.options, transport: inMemory().transport });
  expect(await second.state.refund()).toBe(1);
  expect(await statesOf([second])).toEqual([{ stats: { orders: 1, refunds: 1 } }]);
});

it('a state from version 0.2 gets no deleted entry back, but the fields of later releases', () => {
  const warned = expectWarnings();
  const initial = { prices: { tea: 1, rum: 2 } };
  const old = machineOf(new (Replicated(initial, {}))());
  log(old, { initial: encode(initial, 'state'), fields: ['prices'] });
  const upgraded = release(remove(old, 'prices.rum'), initial);
  const later = release(upgraded, { prices: { ...initial.prices, gin: 3 } });
  expect(later.stored.root).toEqual({ prices: { tea: 1, gin: 3 } });
  expect(warned.mock.calls).toEqual([
    [expect.stringMatching('prices.rum.*migration'), 'QuorateWarning'],
  ]);
});

it('an initial state with another random key at each start is rejected, and opens without that key', () => {
  const first = release(null, { admins: { id1: { name: 'root' } } });
  expect(() => release(first, { admins: { id2: { name: 'root' } } })).toThrow(
    /adds admins.id2 and removes admins.id1.*remove them from the initial state/,
  );
  expect(release(first, { admins: {} }).stored.root).toEqual(first.stored.root);
});

it('a release that replaces a nested field fails at its start, until it has a migration', async () => {
  const warned = expectWarnings();
  const cluster = new Cluster('a');
  const First = Replicated({ rules: { open: true } }, {});
  await statesOf(await cluster.startAll(First));
  const initial = { rules: { max: 0 } };
  const { state, node } = await cluster.start('a', new (Replicated(initial, { get: () => 1 }))());
  const message = expect.stringMatching('adds rules.max and removes rules.open') as string;
  await eventually(() => expect(warned).toHaveBeenCalledWith(message, 'QuorateWarning'));
  expect(node.unreadiness).toEqual(message);
  const failed = { code: 'migration-failed', outcome: 'not-applied', message };
  await expect(state.get()).rejects.toMatchObject(failed);
  await expect(state.read(() => 0, { consistency: 'local' })).rejects.toMatchObject(failed);

  expect(await statesOf(await cluster.startAll(First))).toEqual([{ rules: { open: true } }]);
  const Second = Replicated(initial, {}, { migrations: { 1: compatible(() => undefined) } });
  expect(await statesOf(await cluster.startAll(Second))).toEqual([
    { rules: { open: true, max: 0 } },
  ]);
});

it('a release starts on a log that removes a nested field in one release, and adds another in the next', async () => {
  const cluster = new Cluster('a');
  for (const rules of [{ open: true }, {}, { max: 1 }]) {
    await statesOf(await cluster.startAll(Replicated({ rules }, {})));
  }
  const replicas = await cluster.startAll(Replicated({ rules: { max: 1, min: 1 } }, {}));
  expect(await statesOf(replicas)).toEqual([{ rules: { open: true, max: 1, min: 1 } }]);
});

it('all migrations find a new nested field missing, and it gets its initial value unless one sets it', () => {
  const migrations = {
    1: compatible(() => undefined),
    2: compatible((s: { stats: { sum?: number } }) => (s.stats.sum ??= 7)),
  };
  const first = remove(release(null, { stats: { deleted: 1 } }), 'stats.deleted');
  const initial = { stats: { deleted: 1, sum: 0, limits: { max: 100 } } };
  const migrated = release(first, initial, { migrations });
  expect(migrated.stored.root).toEqual({ stats: { sum: 7, limits: { max: 100 } } });
  const restarted = release(remove(migrated, 'stats.limits.max'), initial, { migrations });
  expect(restarted.stored.root).toEqual({ stats: { sum: 7, limits: {} } });
});

it('an object that a migration creates gets the new fields of the initial state', () => {
  const create = (s: { open: boolean; rules: object }) => (s.rules = { open: s.open });
  const { stored } = release(
    release(null, { open: false, other: { max: 1 } }),
    { rules: { open: true, max: 100 }, other: { max: 1 } },
    { migrations: { 1: compatible(create) } },
  );
  expect(stored.root).toMatchObject({ rules: { open: false, max: 100 } });
});

it('an inherited migration runs', () => {
  const shared = { 1: compatible((s: { n: number }) => (s.n = 100)) };
  const migrations = Object.create(shared) as typeof shared;
  expect(release(release(null, { n: 1 }), { n: 1 }, { migrations }).stored.root).toEqual({
    n: 100,
  });
});

it('an object that a migration moves gets its new fields, but no entry that an action has deleted', () => {
  const warned = expectWarnings();
  function move(s: { prices?: object; menu?: object | undefined }) {
    s.menu = s.prices;
    delete s.prices;
  }
  const { stored } = release(
    remove(release(null, { prices: { tea: 1, rum: 2 } }), 'prices.rum'),
    { menu: { tea: 1, rum: 2, gin: 3 } },
    { migrations: { 1: compatible(move) } },
  );
  expect(stored.root).toEqual({ menu: { tea: 1, gin: 3 } });
  expect(warned).toHaveBeenCalledWith(expect.stringContaining('menu.rum'), 'QuorateWarning');
});

it.each(['tags', 'doc.tags'])(
  'the field %s that a migration has removed returns once with a later release, and not with a rollback',
  (path) => {
    const withField = (value: number) => _.set({ doc: {} }, path, value);
    const options = { migrations: { 1: compatible((s: object) => _.unset(s, path)) } };
    const migrated = release(release(null, withField(1)), { doc: {} }, options);
    const rolledBack = release(migrated, withField(1));
    expect(rolledBack.stored.root).toEqual({ doc: {} });
    const later = release(rolledBack, withField(2), options);
    expect(later.stored.root).toEqual(withField(2));
    const deleted = release(remove(later, path), { doc: {} }, options);
    expect(release(deleted, withField(2), options).stored.root).toEqual({ doc: {} });
  },
);

it('a migration can use a field that an earlier release has removed, and that its own release brings back', () => {
  const first = { 1: compatible((s: { tags?: number[] }) => delete s.tags) };
  const migrations = { ...first, 2: compatible((s: { tags: number[] }) => s.tags.push(2)) };
  const removed = release(release(null, { tags: [1] }), {}, { migrations: first });
  expect(release(removed, { tags: [] }, { migrations }).stored.root).toEqual({ tags: [2] });
});

it('the last migration of a release fails if the state then lacks a top-level field of its initial state', () => {
  const first = release(null, { max: '100' });
  const deletes = { 1: compatible((s: { max?: string }) => delete s.max) };
  const message = expect.stringMatching(/migration 1 failed.*lacks the field max/) as string;
  expect(() => release(first, { max: 100 }, { migrations: deletes })).toThrow(
    expect.objectContaining({ code: 'migration-failed', message }),
  );
  const others = { ...deletes, 2: compatible(() => undefined) };
  expect(() => release(first, { max: 100 }, { migrations: others })).toThrow('migration 2 failed');
  const migrations = { ...deletes, 2: compatible((s: { max: number }) => (s.max = 50)) };
  expect(release(first, { max: 100 }, { migrations }).stored.root).toEqual({ max: 50 });
});

it('a nested field that is not added causes a warning, also after a replay without a snapshot', () => {
  const warned = expectWarnings();
  const machine = machineOf(new (Replicated({ terms: { min: 1, max: 100 } }, {}))());
  log(machine, nextStep(machineOf(new (Replicated({ terms: null }, {}))())));
  // A replica asks this while it replays.
  expect(machine.needsUpgrade).toBe(false);
  const workspace = new Workspace(machine.stored.root);
  workspace.run((state) => _.set(state as object, 'terms', { min: 1 }));
  log(machine, { patch: workspace.patch() });
  if (machine.needsInitial) log(machine, nextStep(machine));
  expect(machine.stored.root).toEqual({ terms: { min: 1 } });
  expect(warned).toHaveBeenCalledWith(expect.stringContaining('terms.max'), 'QuorateWarning');
});

it('all replicas read the same random initial values before any action, also those of a later release', async () => {
  const cluster = new Cluster('a', 'b');
  for (const field of ['secret', 'salt']) {
    const start = (id: string) => cluster.start(id, new (Replicated({ [field]: id }, {}))());
    const [a, b] = [await start('a'), await start('b')];
    await untilReady(a);
    const [local, other] = await Promise.all([
      a.state.read((all) => all[field], { consistency: 'local' }),
      b.state.read((all) => all[field]),
    ]);
    expect([local, typeof local]).toEqual([other, 'string']);
  }
});

/** Starts a release whose initial values the log lacks, and then loses the majority. */
async function withoutLeader(initial: object, earlier?: object) {
  const cluster = new Cluster('a', 'b');
  if (earlier !== undefined) await statesOf(await cluster.startAll(Replicated(earlier, {})));
  const [a, b] = await cluster.startAll(Replicated(initial, {}));
  await b!.node.close();
  await eventually(() => expect(a!.node.status.leader).toBeNull());
  return (timeoutMs: number) => a!.state.read((all) => all, { consistency: 'local', timeoutMs });
}

it.each<[string, object, object?]>([
  ['a first release', { n: 0, stats: { note: '', last: null }, users: new Map(), list: [] }],
  ['a later release', { rules: { max: 9, count: 0 }, list: [] }, { rules: { max: 9 } }],
])(
  'without a leader, a local read gets the blank initial values of %s, and waits only once',
  async (_name, initial, earlier) => {
    const read = await withoutLeader(initial, earlier);
    expect([await read(20), await read(600_000)]).toEqual([initial, initial]);
  },
);

it.each<[string, object, object?]>([
  ['a number', { seed: 0.5 }],
  ['a date', { stats: { since: new Date() } }],
  ['an item', { ids: ['x'] }],
  ['a new field', { n: 0, secret: 'x' }, { n: 0 }],
  ['a new nested field', { keys: { secret: 'x' } }, { keys: {} }],
])(
  'without a leader, a local read never gets %s that may be random and is not in the log',
  async (_name, initial, earlier) => {
    const read = await withoutLeader(initial, earlier);
    await expect(read(20)).rejects.toMatchObject({ code: 'deadline', outcome: 'not-applied' });
  },
);
