import { expect, expectTypeOf, test, vi } from 'vitest';
import { inMemory } from '../../placement/in-memory.js';
import { eventually } from '../../testing/eventually.js';
import type { ReplicatedOptions } from '../definition.js';
import { Replicated } from '../replicated.js';
import { Cluster, open, statesOf, type TestReplica, untilReady } from '../test/cluster.js';
import { expectWarnings } from '../test/warnings.js';

interface Account {
  euros?: number;
  cents?: number;
}

const withEuros: Account = { euros: 0 };
const withCents: Account = { cents: 0 };
const pay = (state: Account, n: number) => (state.euros = (state.euros ?? 0) + n);
const payCents = (state: Account, n: number) => (state.cents = (state.cents ?? 0) + n);
const First = Replicated(withEuros, { pay });
const migrating = (migrations: NonNullable<ReplicatedOptions<Account>['migrations']>) =>
  Replicated(withCents, { payCents }, { migrations });

function toCents(state: Account): void {
  state.cents = (state.cents ?? 0) + (state.euros ?? 0) * 100;
  delete state.euros;
}

/** A single node whose state has 5 euros. Returns a function that starts another release on its volume. */
async function afterFirstRelease() {
  let running: TestReplica = await open(new First());
  await (running.state as InstanceType<typeof First>).pay(5);
  return async <T extends TestReplica['state']>(state: T) => {
    await running.node.close();
    const replica = await open(state, { ...running.options, transport: inMemory().transport });
    running = replica;
    return replica;
  };
}

test('changed, added and removed actions leave the past as it is, also after a rollback', async () => {
  const cluster = new Cluster('a', 'b', 'c');
  const Second = Replicated(withEuros, {
    pay: (state, n: number) => pay(state, 100 * n),
    payCents,
  });
  for (const { state } of await cluster.startAll(First)) await state.pay(1);
  const { state: newer } = await cluster.start('a', new Second());
  expect([await newer.pay(1), await newer.payCents(7)]).toEqual([103, 7]);
  await cluster.roll(Replicated({}, {}));
  const expected = { euros: 103, cents: 7 };
  expect(await statesOf(await cluster.roll(First))).toEqual([expected, expected, expected]);
});

test('each migration runs once in the cluster, in order, and older programs keep working', async () => {
  const cluster = new Cluster('a', 'b', 'c');
  const [, older] = await cluster.startAll(First);
  await older!.state.pay(5);
  const listener = vi.fn();
  older!.state.onChange(listener);
  const Second = migrating({ 1: toCents, 2: (state) => payCents(state, state.cents ?? 0) });
  await untilReady(await cluster.start('a', new Second()));
  expect(await older!.state.pay(1)).toBe(1);
  expect(listener).toHaveBeenCalledWith({ action: null });
  await cluster.roll(First);
  const expected = { cents: 1000, euros: 1 };
  expect(await statesOf(await cluster.startAll(Second))).toEqual([expected, expected, expected]);
});

test('the first call and the first read of a release see its migration', async () => {
  const start = await afterFirstRelease();
  const { state } = await start(new (migrating({ 1: toCents }))());
  expect(await Promise.all([state.read(({ euros }) => euros), state.payCents(1)])).toEqual([
    undefined,
    501,
  ]);
});

test('a migration can stop older programs, which stay members', async () => {
  const cluster = new Cluster('a', 'b');
  const [, older] = await cluster.startAll(First);
  await older!.state.pay(5);
  const Second = migrating({ 1: { migrate: toCents, stopsOlderPrograms: true } });
  const { state } = await cluster.start('a', new Second());
  expect(await state.payCents(1)).toBe(501);
  const stopped = { code: 'older-program', outcome: 'not-applied' };
  await expect(older!.state.pay(1)).rejects.toMatchObject(stopped);
  await expect(older!.state.read(() => 0)).rejects.toMatchObject(stopped);
  await untilReady(older!);
  expect(await state.read((all) => all)).toEqual({ cents: 501 });
});

test('a new cluster starts from the initial state and runs no migration, but stops older programs', async () => {
  const migrate = vi.fn();
  const Second = migrating({ 1: { migrate, stopsOlderPrograms: true }, 2: migrate });
  const cluster = new Cluster('a');
  const [first] = await cluster.startAll(Second);
  await first!.state.payCents(1);
  const { state } = await cluster.start('a', new First());
  await expect(state.pay(1)).rejects.toMatchObject({ code: 'older-program' });
  expect(await statesOf(await cluster.startAll(Second))).toEqual([{ cents: 1 }]);
  expect(migrate).not.toHaveBeenCalled();
});

test.each<[string, (state: Account) => unknown]>([
  ['on purpose', (state) => (toCents(state), expect.fail('on purpose'))],
  ['Change the state in place', (state) => ({ cents: state.euros })],
  ['cannot be async', (state) => Promise.resolve(payCents(state, 1))],
])('a migration changes nothing and names itself when it fails with: %s', async (reason, bad) => {
  const warned = expectWarnings();
  const start = await afterFirstRelease();
  const { state, node } = await start(new (migrating({ 1: bad }))());
  const message = expect.stringMatching(`migration 1 failed.*${reason}`) as string;
  await expect(state.payCents(1)).rejects.toMatchObject({ code: 'migration-failed', message });
  await expect(state.read(() => 0)).rejects.toMatchObject({ code: 'migration-failed' });
  expect(node.unreadiness).toEqual(message);
  await eventually(() => expect(warned).toHaveBeenCalledWith(message, 'QuorateWarning'));
  expect(await statesOf([await start(new First())])).toEqual([{ euros: 5 }]);
  expect(await statesOf([await start(new (migrating({ 1: toCents }))())])).toEqual([
    { cents: 500 },
  ]);
});

test('a failed migration advises no rollback to a release that an earlier one has stopped', async () => {
  expectWarnings();
  const start = await afterFirstRelease();
  const Second = migrating({
    1: { migrate: toCents, stopsOlderPrograms: true },
    2: () => expect.fail('on purpose'),
  });
  await expect(statesOf([await start(new Second())])).rejects.toThrow('that has migration 1');
});

test('a migration has the type of the state, unless it names an older one', () => {
  const migrations = { 1: (state: { cents: string }) => state.cents };
  expectTypeOf(
    new (Replicated(withCents, { payCents }, { migrations }))().payCents,
  ).returns.resolves.toBeNumber();
  migrating({ 1: (state) => expectTypeOf(state).toEqualTypeOf<Account>() });
});

test('migrations that the state has had can be removed, and the others are missed', async () => {
  expectWarnings();
  const start = await afterFirstRelease();
  const Third = migrating({ 2: (state) => payCents(state, 1) });
  await expect(statesOf([await start(new Third())])).rejects.toThrow('migration 1 failed');
  await untilReady(await start(new (migrating({ 1: toCents }))()));
  expect(await statesOf([await start(new Third())])).toEqual([{ cents: 501 }]);
});

test('a migration of more than one command gets through while another replica writes', async () => {
  const initial = { items: [] as { text: string }[], count: 0 };
  type State = typeof initial;
  const actions = {
    fill: (state: State) => void (state.items = Array.from({ length: 300 }, () => ({ text: '' }))),
    count: (state: State) => ++state.count,
  };
  const grow = ({ items }: State) => items.forEach((item) => (item.text = 'x'.repeat(10_000)));
  const cluster = new Cluster('a', 'b', 'c');
  const [, older] = await cluster.startAll(Replicated(initial, actions));
  await older!.state.fill();
  const filled = () => older!.state.read(({ items }) => items.filter(({ text }) => text).length);
  const newer = cluster.start(
    'c',
    new (Replicated(initial, actions, { migrations: { 1: grow } }))(),
  );
  const seen = new Set<number>();
  for (let count = 1; !seen.has(300); count++) {
    const [counted, items] = await Promise.all([older!.state.count(), filled()]);
    expect(counted).toBe(count);
    seen.add(items);
  }
  await newer;
  expect([...seen].filter((items) => items > 0)).toEqual([300]);
});

test.each<[string, unknown]>([
  ['numbered without gaps', { migrations: [toCents] }],
  ['numbered without gaps', { migrations: { 1: toCents, 3: toCents } }],
  ['numbered without gaps', { migrations: { first: toCents } }],
  ['migration 1 must be a function', { migrations: { 1: { up: toCents } } }],
  ['migration 1 must be a function', { migrations: { 1: async () => await Promise.resolve() } }],
  ['the options of Replicated must be', { 1: toCents }],
  ['the options of Replicated must be', { migrations: toCents }],
  ['the options of Replicated must be', { migrations: null }],
  ['the options of Replicated must be', null],
])('a wrong list of migrations is refused with: %s', (message, options) => {
  expect(() => Replicated({}, {}, options as object)).toThrow(message);
});
