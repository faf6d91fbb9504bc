import { eventually } from '@quorate/test-kit';
import { describe, expect, expectTypeOf, test, vi } from 'vitest';
import { inMemory } from '@quorate/raft';
import { FakeClock } from '../../../raft/src/node/test/fake-clock.js';
import type { Migration, MigrationFunction } from '../definition.js';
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
const migrating = (migrations: Record<number, Migration<Account>>) =>
  Replicated(withCents, { payCents }, { migrations });
const compatible = (migrate: MigrationFunction<Account>) => ({
  stopsOlderPrograms: false,
  migrate,
});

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

test('a retry with the same key fails with key-reused once its action has been renamed', async () => {
  const cluster = new Cluster('a');
  await (await cluster.start('a', new First())).state.withKey('k').pay(1);
  const { state } = await cluster.start('a', new (Replicated(withEuros, { charge: pay }))());
  await expect(state.withKey('k').charge(1)).rejects.toMatchObject({ code: 'key-reused' });
});

test('each migration runs once in the cluster, in order, and older programs keep working', async () => {
  const cluster = new Cluster('a', 'b', 'c');
  const [, older] = await cluster.startAll(First);
  await older!.state.pay(5);
  const listener = vi.fn();
  older!.state.onChange(listener);
  const Second = migrating({
    1: compatible(toCents),
    2: compatible((state) => payCents(state, state.cents ?? 0)),
  });
  await untilReady(await cluster.start('a', new Second()));
  expect(await older!.state.pay(1)).toBe(1);
  expect(listener).toHaveBeenCalledWith({ action: null });
  await cluster.roll(First);
  const expected = { cents: 1000, euros: 1 };
  expect(await statesOf(await cluster.startAll(Second))).toEqual([expected, expected, expected]);
});

test('the first call and the first read of a release see its migration', async () => {
  const start = await afterFirstRelease();
  const { state } = await start(new (migrating({ 1: compatible(toCents) }))());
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
  const Second = migrating({ 1: { migrate, stopsOlderPrograms: true }, 2: compatible(migrate) });
  const cluster = new Cluster('a');
  const [first] = await cluster.startAll(Second);
  await first!.state.payCents(1);
  const { state } = await cluster.start('a', new First());
  await expect(state.pay(1)).rejects.toMatchObject({ code: 'older-program' });
  expect(await statesOf(await cluster.startAll(Second))).toEqual([{ cents: 1 }]);
  expect(migrate).not.toHaveBeenCalled();
});

describe.each(['a new cluster', 'an existing cluster'])('in %s', (origin) => {
  const releaseWith = (stops: readonly boolean[]) =>
    migrating(
      Object.fromEntries(
        stops.map((stopsOlderPrograms, i) => [i + 1, { migrate: toCents, stopsOlderPrograms }]),
      ),
    );

  test.each([
    { stops: [true, false], served: [1, 2] },
    { stops: [false, true], served: [2] },
    { stops: [true, true], served: [2] },
    { stops: [false, false], served: [0, 1, 2] },
  ])(
    'after migrations with stopsOlderPrograms $stops, only releases with $served migrations work',
    async ({ stops, served }) => {
      const cluster = new Cluster('a');
      if (origin === 'an existing cluster') await statesOf(await cluster.startAll(First));
      await statesOf(await cluster.startAll(releaseWith(stops)));
      for (const count of [0, 1, 2]) {
        const { state } = await cluster.start('a', new (releaseWith(stops.slice(0, count)))());
        const expected = served.includes(count)
          ? { status: 'fulfilled' }
          : { reason: { code: 'older-program' } };
        expect(await Promise.allSettled([state.payCents(1), state.read(() => 0)])).toMatchObject([
          expected,
          expected,
        ]);
      }
    },
  );
});

test.each<[string, (state: Account) => unknown]>([
  ['on purpose', (state) => (toCents(state), expect.fail('on purpose'))],
  ['Change the state in place', (state) => ({ cents: state.euros })],
  ['it stores NaN', (state) => (state.cents = (state as { missing: number }).missing * 100)],
  ['cannot be async', (state) => Promise.resolve(payCents(state, 1))],
])('a migration changes nothing and names itself when it fails with: %s', async (reason, bad) => {
  const warned = expectWarnings();
  const start = await afterFirstRelease();
  const { state, node } = await start(new (migrating({ 1: compatible(bad) }))());
  const message = expect.stringMatching(`migration 1 failed.*${reason}`) as string;
  await expect(state.payCents(1)).rejects.toMatchObject({ code: 'migration-failed', message });
  await expect(state.read(() => 0)).rejects.toMatchObject({ code: 'migration-failed' });
  expect(node.unreadiness).toMatch(/^migration 1 failed[^:]+ shows its error\.$/);
  await eventually(() => expect(warned).toHaveBeenCalledWith(message, 'QuorateWarning'));
  expect(await statesOf([await start(new First())])).toEqual([{ euros: 5 }]);
  expect(await statesOf([await start(new (migrating({ 1: compatible(toCents) }))())])).toEqual([
    { cents: 500 },
  ]);
});

test('a failed migration is retried after 10 seconds, and only if the state has changed', async () => {
  expectWarnings();
  const [cluster, clock] = [new Cluster('a', 'b'), new FakeClock()];
  const start = <T extends TestReplica['state']>(id: string, state: T) =>
    open(state, {
      ...cluster.optionsOf(id),
      clock,
      timing: { heartbeatMs: 250, electionMs: [1000, 2000] },
    });
  // The network in memory connects in real time.
  const passUntil = (check: () => void) => eventually(() => clock.pass(1000).then(check));
  const [replaced, older] = await Promise.all([start('a', new First()), start('b', new First())]);
  await passUntil(() =>
    expect([replaced.node.unreadiness, older.node.unreadiness]).toEqual([null, null]),
  );
  await clock.meanwhile(older.state.pay(5));
  await clock.meanwhile(replaced.node.close());
  const attempts: number[] = [];
  const needsSeven = (state: Account) => {
    attempts.push(clock.now());
    expect(state.euros).toBe(7);
  };
  const { node } = await start('a', new (migrating({ 1: compatible(needsSeven) }))());
  await passUntil(() => expect(attempts).not.toEqual([]));
  await clock.pass(30_000);
  expect(attempts).toHaveLength(1);

  await clock.meanwhile(older.state.pay(1));
  await passUntil(() => expect(attempts).toHaveLength(2));
  await clock.meanwhile(older.state.pay(1));
  await clock.pass(12_000);
  expect(node.unreadiness).toBeNull();
  expect(attempts[2]! - attempts[1]!).toBeGreaterThanOrEqual(10_000);
});

test('a failed migration advises no rollback to a release that an earlier one has stopped', async () => {
  expectWarnings();
  const start = await afterFirstRelease();
  const Second = migrating({
    1: { migrate: toCents, stopsOlderPrograms: true },
    2: compatible(() => expect.fail('on purpose')),
  });
  await expect(statesOf([await start(new Second())])).rejects.toThrow('that has migration 1');
});

test('a migration has the type of the state, unless it names an older one', () => {
  const migrations = {
    1: { stopsOlderPrograms: false, migrate: (state: { cents: string }) => state.cents },
  };
  expectTypeOf(
    new (Replicated(withCents, { payCents }, { migrations }))().payCents,
  ).returns.resolves.toBeNumber();
  migrating({
    1: {
      stopsOlderPrograms: false,
      migrate: (state) => expectTypeOf(state).toEqualTypeOf<Account>(),
    },
  });
});

test('the type of a migration requires stopsOlderPrograms', () => {
  expectTypeOf(toCents).not.toExtend<Migration<Account>>();
  expectTypeOf({ migrate: toCents }).not.toExtend<Migration<Account>>();
});

test('migrations that the state has had can be removed, and the others are missed', async () => {
  expectWarnings();
  const start = await afterFirstRelease();
  const Third = migrating({ 2: compatible((state) => payCents(state, 1)) });
  await expect(statesOf([await start(new Third())])).rejects.toThrow('migration 1 failed');
  await untilReady(await start(new (migrating({ 1: compatible(toCents) }))()));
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
    new (Replicated(initial, actions, {
      migrations: { 1: { stopsOlderPrograms: false, migrate: grow } },
    }))(),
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
  ['numbered without gaps', { migrations: [compatible(toCents)] }],
  ['numbered without gaps', { migrations: { 1: compatible(toCents), 3: compatible(toCents) } }],
  ['numbered without gaps', { migrations: { first: compatible(toCents) } }],
  ['{ stopsOlderPrograms: true, migrate(state) { … } }', { migrations: { 1: toCents } }],
  ['states stopsOlderPrograms', { migrations: { 1: { migrate: toCents } } }],
  [
    'states stopsOlderPrograms',
    { migrations: { 1: { migrate: toCents, stopsOlderPrograms: 'no' } } },
  ],
  ['states stopsOlderPrograms', { migrations: { 1: null } }],
  ['migration 1 must be a function', { migrations: { 1: { stopsOlderPrograms: true } } }],
  [
    'migration 1 must be a function',
    { migrations: { 1: compatible(async () => await Promise.resolve()) } },
  ],
  ['Replicated has no option 1', { 1: toCents }],
  ['migrations must be', { migrations: toCents }],
  ['migrations must be', { migrations: null }],
  ['The options of Replicated must be', null],
  [
    'Migration 1 has no option stopOlder',
    { migrations: { 1: { migrate: toCents, stopOlder: true } } },
  ],
])('a wrong list of migrations is refused with: %s', (message, options) => {
  expect(() => Replicated({}, {}, options as object)).toThrow(message);
});
