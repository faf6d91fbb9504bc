import { fc, test } from '@quorate/test-kit/properties';
import _ from 'lodash';
import { expect, it } from 'vitest';
import { inMemory } from '../../placement/in-memory.js';
import { eventually } from '../../testing/eventually.js';
import { encode } from '../../values/value-codec.js';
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

it('an initial state with another random key at each start adds neither entries nor shapes', () => {
  expectWarnings();
  const first = release(null, { admins: { id1: { name: 'root' } } });
  const { stored } = release(first, { admins: { id2: { name: 'root' } } });
  expect([stored.root, stored.fields]).toEqual([first.stored.root, first.stored.fields]);
});

it('a migration finds a new field below the top missing, and a warning names one that it leaves out', () => {
  const warned = expectWarnings();
  const migrations = { 1: compatible((s: { stats: { sum?: number } }) => (s.stats.sum ??= 7)) };
  const migrated = release(
    release(null, { stats: {} }),
    { stats: { sum: 0, max: 0 } },
    { migrations },
  );
  const later = release(migrated, { stats: { sum: 0, max: 0, min: 0 } }, { migrations });
  expect(later.stored.root).toEqual({ stats: { sum: 7, min: 0 } });
  expect(warned).toHaveBeenCalledWith(expect.stringContaining('stats.max'), 'QuorateWarning');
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

it('a field that a migration deletes against its own initial state stays deleted, with a warning', () => {
  const warned = expectWarnings();
  const migrations = { 1: compatible((s: { rum?: number }) => delete s.rum) };
  expect(release(release(null, { rum: 1 }), { rum: 1 }, { migrations }).stored.root).toEqual({});
  expect(warned).toHaveBeenCalledWith(expect.stringContaining('field rum'), 'QuorateWarning');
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

it('without a leader, a local read gets the initial values of its own program with a warning, and waits only once', async () => {
  const warned = expectWarnings();
  const [a, b] = await new Cluster('alone', 'b').startAll(Replicated({ n: 1 }, {}));
  const { state, node } = a!;
  await b!.node.close();
  await eventually(() => expect(node.status.leader).toBeNull());
  expect(await state.read(({ n }) => n, { consistency: 'local', timeoutMs: 20 })).toBe(1);
  expect(await state.read(({ n }) => n, { consistency: 'local', timeoutMs: 600_000 })).toBe(1);
  expect(warned).toHaveBeenCalledWith(expect.stringContaining('initial values'), 'QuorateWarning');
});
