import type { Random } from '../../time/random.js';
import { textOf } from '../../workload/text-of.js';

type Container = unknown[] | Map<string, unknown> | Record<string, unknown>;

export interface State {
  data: Container;
  /** The number of migrations that the data has had. */
  migrations: number;
  /** Each release brings one more field at the top, which counts its changes. */
  [counter: `changes${number}`]: number;
}

export interface Result {
  readonly migrations: number;
  readonly seen: string;
}

/** Depends only on the state and `choice`. `id` names the call. */
export type Action = (state: State, id: number, choice: number) => Result;

export interface Migration {
  readonly migrate: (state: State) => void;
  readonly stopsOlderPrograms: boolean;
}

export interface Release {
  readonly initial: State;
  readonly actions: Readonly<Record<string, Action>>;
  readonly migrations: readonly Migration[];
}

const names = ['a', 'b', 'c', 'd'];
const maxItems = 4;

/** Each edit changes a container that `choice` selects. */
const edits: readonly ((data: Container, choice: number) => void)[] = [
  (data, choice) => put(find(data, choice), choice, choice),
  (data, choice) => put(find(data, choice), choice, [choice, { a: choice }]),
  (data, choice) => put(find(data, choice), choice, new Map([['b', [choice]]])),
  (data, choice) => put(find(data, choice), choice, { c: new Set([choice]), d: BigInt(choice) }),
  (data, choice) => void take(find(data, choice), choice),
  (data, choice) => {
    const moved = take(find(data, choice), choice) ?? null;
    put(find(data, choice >> 2), choice >> 1, moved);
  },
  (data, choice) => {
    const found = find(data, choice);
    if (Array.isArray(found)) found.reverse();
  },
];

/** Each release keeps, changes, adds and removes actions of the one before, and may bring a migration. */
export function generateReleases(random: Random, count: number): Release[] {
  const releases: Release[] = [];
  let initial: State = { data: { a: [], b: new Map(), c: {} }, migrations: 0 };
  let migrations: readonly Migration[] = [];
  for (let position = 0; position < count; position++) {
    initial = { ...structuredClone(initial), [`changes${position}`]: 0 };
    if (position > 0 && random.chance(0.8)) {
      const migration = generateMigration(random);
      migrations = [...migrations, migration];
      migration.migrate(initial);
    }
    const before = releases.at(-1)?.actions ?? {};
    const actions = random
      .shuffled(names)
      .slice(1)
      .map((name): [string, Action] => [
        name,
        (random.chance(0.3) ? before[name] : undefined) ?? generateAction(random, position),
      ]);
    releases.push({ initial, actions: Object.fromEntries(actions), migrations });
  }
  return releases;
}

/** Depending on the state, it changes nothing, or throws after its changes. */
function generateAction(random: Random, release: number): Action {
  const edit = generateEdit(random);
  return (state, _id, choice) => {
    const result = { migrations: state.migrations, seen: textOf(state.data) };
    const fate = (result.seen.length + choice) % 6;
    if (fate === 0) return result;
    edit(state.data, choice);
    state[`changes${release}`]!++;
    if (fate === 1) throw new RangeError(`refused at ${result.seen}`);
    return result;
  };
}

function generateMigration(random: Random): Migration {
  const edit = generateEdit(random);
  return {
    stopsOlderPrograms: random.chance(0.3),
    migrate(state) {
      // Inside plain objects, the state would also get the new fields of the initial state.
      state.data = new Map([['d', state.data]]);
      edit(state.data, ++state.migrations);
    },
  };
}

function generateEdit(random: Random): (data: Container, choice: number) => void {
  const steps = Array.from({ length: random.integer([1, 3]) }, () => ({
    edit: random.pick(edits),
    offset: random.integer([0, 1000]),
  }));
  return (data, choice) => {
    for (const { edit, offset } of steps) edit(data, choice + offset);
  };
}

function find(container: Container, choice: number): Container {
  const items = container instanceof Map ? [...container.values()] : Object.values(container);
  const inner = items.filter((item) => item instanceof Object && !(item instanceof Set));
  const next = inner[choice % (inner.length + 1)] as Container | undefined;
  return next === undefined ? container : find(next, Math.floor(choice / 3));
}

function put(container: Container, choice: number, value: unknown): void {
  const name = names[choice % names.length]!;
  if (container instanceof Map) container.set(name, value);
  else if (!Array.isArray(container)) container[name] = value;
  else container.splice(choice % maxItems, container.length < maxItems ? 0 : 1, value);
}

function take(container: Container, choice: number): unknown {
  if (Array.isArray(container)) return container.splice(choice % maxItems, 1)[0];
  const name = names[choice % names.length]!;
  const value = container instanceof Map ? container.get(name) : container[name];
  if (container instanceof Map) container.delete(name);
  else Reflect.deleteProperty(container, name);
  return value;
}
