import type { LogIndex, RaftNode } from '@quorate/raft';
import { replicate, type ReplicatedState } from '@quorate/typed';
import { machineOf, type TypedMachine, type TypedReplica } from '@quorate/typed/internals';
import type { Journal } from '../journal.js';
import { rules } from '../oracles/rules.js';
import { startDate, withGlobals, type Globals } from '../time/globals.js';
import type { Random } from '../time/random.js';
import { difference, textOf } from '../workload/text-of.js';
import type { Workload } from '../workload/workload.js';
import type { Cluster } from '../world/cluster.js';
import type { Lifetime } from '../world/lifetime.js';
import type { NodeOptions, Programs } from '../world/world.js';
import type { SimNode } from '../world/sim-node.js';
import { contentOf, instanceOf, notOwn } from './typed-workload.js';

/** The `timeoutMs` of each replica. */
export const actionTimeoutMs = 2000;
/** Whole states take long to compare. */
const stateEvery = 4;
const restoreEvery = 32;

/** The typed state of one process. */
export interface RunningProgram {
  readonly release: Workload;
  readonly state: ReplicatedState;
  readonly globals: Globals;
}

/** Runs releases of an application with typed state on the nodes, and checks the state of each replica. */
export class ProgramRun implements Programs {
  private readonly running = new WeakMap<RaftNode<unknown>, RunningProgram>();
  /** The state after an entry, as text. The first replica that applies the entry decides what is expected. */
  private readonly states = new Map<LogIndex, string>();
  /** The last entry after which the invariant of each release was checked. */
  private readonly checkedUpTo = new Map<Workload, LogIndex>();

  /**
   * @returns undefined unless the workload is typed state
   * @throws TypeError
   */
  static of(workloads: readonly Workload[], journal: Journal) {
    const releases = workloads.filter((each) => instanceOf(each.create()) !== undefined);
    if (releases.length === 0) return undefined;
    if (releases.length === workloads.length) return new ProgramRun(releases, journal);
    throw new TypeError('In a list of workloads, either all or none must come from workloadOf().');
  }

  private constructor(
    /** The oldest first. */
    readonly releases: readonly Workload[],
    private readonly journal: Journal,
  ) {}

  async open(
    { id, release: position, isCopy }: SimNode,
    lifetime: Lifetime,
    random: Random,
    options: NodeOptions,
  ): Promise<RaftNode<unknown>> {
    const release = this.releases[position];
    if (release === undefined) throw new RangeError(`there is no release ${position + 1}`);
    const date = () => Math.floor(startDate + lifetime.wall);
    const globals = { date, elapsed: () => lifetime.now, random };
    const state = instanceOf(withGlobals(globals, () => release.create()));
    if (state === undefined) throw notOwn('create', 'machine');
    const running = { release, state, globals };
    const beforeStart: NodeOptions['beforeStart'] = (parts) => {
      options.beforeStart?.(parts);
      // A copy of a single member commits entries of its own.
      if (isCopy) return;
      const { replica } = parts;
      const apply = replica.apply.bind(replica);
      replica.apply = (entry) => {
        const applied = apply(entry);
        this.applied(id, running, entry.index);
        return applied;
      };
    };
    const all = { ...options, beforeStart, timeoutMs: actionTimeoutMs };
    const raft = await replicate(state, all);
    giveGlobals(machineOf(state), globals);
    this.running.set(raft, running);
    return raft;
  }

  programOf(raft: RaftNode<unknown>): RunningProgram {
    const running = this.running.get(raft);
    if (running === undefined) throw new Error('this node has no typed state');
    return running;
  }

  /** Compares the last states, on a cluster that has recovered from all faults. */
  finish(cluster: Cluster): void {
    for (const { id, raft } of cluster.running()) {
      this.compare(id, this.programOf(raft), raft.marks.applied);
    }
  }

  private compare(id: string, { release, state }: RunningProgram, index: LogIndex): void {
    const machine = machineOf(state);
    // Until the log brings an initial state, each release shows its own.
    if (machine.stored.fields === null) return;
    const text = stateText(release, machine);
    const expected = this.states.get(index);
    if (expected === undefined) {
      this.states.set(index, text);
      if (index % restoreEvery === 0) this.checkSnapshot(release, machine, text, index);
    } else if (text !== expected) {
      const detail = `after entry ${index}, ${id} has ${difference(text, expected)}`;
      this.journal.violate(rules.sameState, detail);
    }
  }

  private applied(id: string, running: RunningProgram, index: LogIndex): void {
    if (index % stateEvery === 0) this.compare(id, running, index);
    const { release, state, globals } = running;
    const machine = machineOf(state);
    if (index <= (this.checkedUpTo.get(release) ?? 0) || !fitsProgram(machine)) return;
    this.checkedUpTo.set(release, index);
    const place = `entry ${index} at ${id}`;
    try {
      if (withGlobals(globals, () => release.invariant?.(machine)) !== false) return;
      this.journal.violate(rules.invariant, `it is false after ${place}`);
    } catch (error) {
      this.journal.violate(rules.invariant, `after ${place}: ${String(error)}`);
    }
  }

  private checkSnapshot(
    release: Workload,
    from: TypedMachine,
    text: string,
    index: LogIndex,
  ): void {
    const machine = release.create() as TypedMachine;
    const restoration = machine.restore();
    for (const chunk of from.snapshot()) restoration.write(chunk);
    restoration.finish();
    const restored = stateText(release, machine);
    if (restored === text) return;
    const detail = `the snapshot after entry ${index} restores ${difference(restored, text)}`;
    this.journal.violate(rules.snapshotRestores, detail);
  }
}

function stateText(release: Workload, machine: TypedMachine): string {
  return textOf(release.state === undefined ? contentOf(machine) : release.state(machine));
}

/** Whether the state has all migrations of this program, and none that stops it. */
function fitsProgram({ needsMigration, history, definition }: TypedMachine): boolean {
  return !needsMigration && history.migration.required <= definition.lastMigration;
}

type Code = (state: unknown, ...args: unknown[]) => unknown;

/**
 * Makes the actions and migrations of one open replica run with these globals. Other instances of its class keep the
 * real globals.
 */
function giveGlobals(machine: TypedMachine, globals: Globals): void {
  const simulated =
    (code: Code): Code =>
    (...args) =>
      withGlobals(globals, () => code(...args));

  const { actions } = machine.owner as TypedReplica;
  const send = actions.send.bind(actions);
  actions.send = (name, act, ...rest) => send(name, simulated(act), ...rest);

  const migrations = new Map(machine.definition.migrations);
  for (const [number, one] of migrations) {
    migrations.set(number, { ...one, migrate: simulated((state) => one.migrate(state)) });
  }
  Object.assign(machine, { definition: { ...machine.definition, migrations } });
}
