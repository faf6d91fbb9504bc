import {
  checkOptions,
  copy,
  isScalar,
  must,
  type OptionNames,
  plainOptions,
} from '@quorate/raft/typed-support';
import { encode } from './values/value-codec.js';
import { checkedJson, isObject } from './calls.js';

export type Action = (state: unknown, ...args: unknown[]) => unknown;

/** Changes the state in place. It gets the state as earlier releases have left it, so its parameter may have any type. */
export type MigrationFunction<State> = ((state: State) => unknown) | CallableFunction;

/** Changes the stored state once, before any call from the release that adds the migration. */
export interface Migration<State> {
  /**
   * Whether releases that lack this migration must stop once it has run. Their calls and reads
   * then fail with `older-program`, and only restoring a backup rolls the release back.
   *
   * Choose false only if the state stays correct when their actions keep changing it, during the
   * deployment and after a rollback. A total that they do not update would become wrong.
   */
  readonly stopsOlderPrograms: boolean;
  readonly migrate: MigrationFunction<State>;
}

export interface CheckedMigration extends Migration<unknown> {
  readonly migrate: (state: unknown) => unknown;
}

/** What a class for replicated state has beside its initial state and its actions. */
export interface ReplicatedOptions<State> {
  /** The name under which an embedded node stores the state, such as `'stock'`. Never change it: another name is another state. */
  readonly name?: string;
  /**
   * Numbered 1, 2, 3 and so on. Each runs once in the cluster, in order. A new cluster starts from the initial state,
   * and runs none of them. Each has the form `{ stopsOlderPrograms: true, migrate(state) { … } }`.
   *
   * A replica's calls and reads wait for its migrations. A failed migration is retried every 10
   * seconds if the state has changed. If a release removes a field, both in a migration and from
   * its initial state, the field counts as new in later releases.
   */
  readonly migrations?: Readonly<Record<number, Migration<State>>>;
}

/** One release of an application's typed state. */
export interface Definition {
  readonly name: string | null;
  readonly initial: object;
  readonly actions: ReadonlyMap<string, Action>;
  readonly migrations: ReadonlyMap<number, CheckedMigration>;
  /** 0 without migrations. */
  readonly lastMigration: number;
}

/** A method `then` would make the state look like a promise. */
const reservedNames = ['read', 'onChange', 'withKey', 'then', 'constructor'];

const replicatedOptions: OptionNames<ReplicatedOptions<never>> = { name: true, migrations: true };
const migrationOptions: OptionNames<CheckedMigration> = { migrate: true, stopsOlderPrograms: true };

const migrationExample = '{ stopsOlderPrograms: true, migrate(state) { … } }';
const migrationsExample = `{ migrations: { 1: ${migrationExample}, 2: … } }`;

/** A name is part of log entries and of URLs. @throws RaftError `invalid-argument` */
export function checkStateName(name: unknown): void {
  const isText = typeof name === 'string';
  must(
    isText && /^[a-z\d][\w.-]{0,63}$/i.test(name),
    isText ? `the name '${name}' of a state` : 'the name of a state',
    "1 to 64 letters, digits, '_', '.' or '-', and begin with a letter or digit, such as 'stock'",
  );
}

/** @throws RaftError `invalid-argument` */
export function definitionOf(
  initial: object,
  actions: Readonly<Record<string, unknown>>,
  options: ReplicatedOptions<never>,
): Definition {
  must(!isScalar(initial), 'the initial state', 'an object, such as { count: 0 }');
  checkedJson('the initial state', () => encode(initial, 'state'));
  checkOptions('Replicated', options, replicatedOptions);
  const { name, migrations: given = {} } = options;
  must(isObject(given), 'migrations', `an object: ${migrationsExample}`);
  if (name !== undefined) checkStateName(name);
  const migrations = migrationsOf(plainOptions(given));
  return {
    name: name ?? null,
    initial: copy(initial, 'state'),
    actions: actionsOf(actions),
    migrations,
    lastMigration: Math.max(0, ...migrations.keys()),
  };
}

function actionsOf(actions: Readonly<Record<string, unknown>>): Definition['actions'] {
  const checked = new Map<string, Action>();
  for (const [name, action] of Object.entries(actions)) {
    must(
      isPlainFunction(action),
      `the action ${name}`,
      'a function that is not async. Await before or after the call',
    );
    must(!reservedNames.includes(name), `the action ${name}`, 'renamed: this name is reserved');
    checked.set(name, (action as Action).bind(actions));
  }
  return checked;
}

function migrationsOf(migrations: Readonly<Record<number, unknown>>): Definition['migrations'] {
  const checked = new Map<number, CheckedMigration>();
  for (const [name, given] of Object.entries<unknown>(migrations)) {
    const number = Number(name);
    const isNext = checked.size === 0 || checked.has(number - 1);
    must(
      /^[1-9]\d{0,8}$/.test(name) && isNext,
      'migrations',
      `numbered without gaps: ${migrationsExample}`,
    );
    const details = plainOptions(Object(given) as CheckedMigration, migrationOptions);
    checkOptions(`Migration ${number}`, details, migrationOptions);
    must(
      typeof details.stopsOlderPrograms === 'boolean',
      `migration ${number}`,
      `an object that states stopsOlderPrograms: ${migrationExample}. With true, releases that ` +
        'lack the migration stop, so you cannot roll back. Choose false only if the state stays ' +
        'correct when their actions keep changing it',
    );
    must(
      isPlainFunction(details.migrate),
      `migrate of migration ${number}`,
      'a function that is not async',
    );
    checked.set(number, details);
  }
  return checked;
}

function isPlainFunction(value: unknown): boolean {
  return Object.prototype.toString.call(value) === '[object Function]';
}
