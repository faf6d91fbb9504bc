import type { Configuration, Entry, Limits, LogIndex } from '@quorate/raft';
import { decodeConfiguration, lacking, noConfiguration, Replica } from '@quorate/raft/internals';
import type { Journal } from '../journal.js';
import type { WorkloadCommands } from '../oracles/history.js';
import { type Rule, rules } from '../oracles/rules.js';
import { type Globals, startDate, withGlobals } from '../time/globals.js';
import type { Random, Span } from '../time/random.js';
import type { Cluster } from '../world/cluster.js';
import { decodeCommand, type Observation, payloadOf } from '../world/ledger.js';
import { nextFeature } from '../system-under-test.js';
import type { Inspector, Workload } from './workload.js';
import { WorkloadLedger, type SharedByLedgers } from './workload-ledger.js';

/** Nodes restore few snapshots, so a further replica restores one after this many entries. */
const restoreEvery = 32;
/** The entries that are applied while that snapshot is read. */
const entriesWhileReading = 4;
const dateStepMs: Span = [1, 86_400_000];

const never = Number.MAX_SAFE_INTEGER;

/** A replica without a node. It has every feature that a node of the run can have. */
class SimReplica extends Replica<Observation> {
  constructor(readonly ledger: WorkloadLedger) {
    const { features = [], ...hooks } = ledger.hooks;
    const raftExtensions = { ...hooks, features: [...features, nextFeature] };
    const stateMachine = { raftExtensions, apply: ledger.apply.bind(ledger) };
    super({ stateMachine, tell: () => undefined });
  }
}

/** Runs a workload: draws its commands, and applies the committed log to replicas with which all nodes must agree. */
export class WorkloadRun implements WorkloadCommands, SharedByLedgers {
  readonly outcomes: SharedByLedgers['outcomes'] = new Map();
  private readonly globals: Globals;
  /** One replica for each release. It stops when the cluster enables a feature that it lacks. */
  private readonly references: readonly SimReplica[];
  /** The ledger of the newest reference, which applies the whole log. */
  private readonly ledger: WorkloadLedger;
  /** Never restored, so a difference from the reference is not the fault of a snapshot. */
  private readonly twin: SimReplica;
  private restored: SimReplica | null = null;
  private configuration: Configuration = noConfiguration;
  private reading: {
    configuration: Configuration;
    first: Uint8Array[];
    rest: Iterator<Uint8Array>;
    later: Entry[];
  } | null = null;
  private readonly sentAt = new Map<number, number>();
  private inspector: Inspector | undefined;

  constructor(
    /** The oldest first. */
    private readonly releases: readonly Workload[],
    readonly journal: Journal,
    private readonly random: Random,
  ) {
    this.globals = jumpingGlobals(random.fork());
    this.ledger = this.newLedger();
    const older = releases.slice(0, -1).map((_, release) => this.newLedger(release));
    this.references = [...older, this.ledger].map((ledger) => this.newReplica(ledger));
    this.mustKeepFeatures();
    this.twin = this.newReplica();
  }

  /** A state machine without snapshots keeps its whole log. */
  get limits(): Partial<Limits> {
    return this.hasSnapshots
      ? {}
      : { snapshotEntries: never, snapshotBytes: never, snapshotPercent: 0 };
  }

  newLedger(release = this.releases.length - 1): WorkloadLedger {
    const workload = this.releases[release];
    if (workload === undefined) throw new RangeError(`there is no release ${release + 1}`);
    return new WorkloadLedger(this, workload, release);
  }

  addsFeature(release: number): boolean {
    return lacking(this.featuresOf(release), this.featuresOf(release - 1)).length > 0;
  }

  start(cluster: Cluster): void {
    this.inspector = this.ledger.workload.inspect?.(cluster, this.ledger.machine, this.random);
  }

  async finish(): Promise<void> {
    await this.inspector?.finish();
  }

  payload(id: number, given?: Uint8Array): Uint8Array {
    this.sentAt.set(id, this.journal.now);
    if (given !== undefined) return given;
    const { workload, machine } = this.sender();
    return workload.command(this.random, machine);
  }

  otherEncoding(data: Uint8Array): Uint8Array | null {
    return this.ledger.hooks.otherEncoding?.(data) ?? null;
  }

  committed(entries: readonly Entry[]): void {
    for (const entry of entries) {
      const { index } = entry;
      if (entry.type === 'configuration') this.configuration = decodeConfiguration(entry.data);
      // The twin goes first, so that non-determinism is not mistaken for a change between releases.
      this.check(rules.nodesKeepRunning, index, () => void this.twin.apply(entry));
      for (const reference of this.supported().toReversed()) {
        const { workload, machine, release } = reference.ledger;
        this.check(rules.nodesKeepRunning, index, () => void reference.apply(entry), release);
        this.check(rules.invariant, index, () => workload.invariant?.(machine), release);
      }
      this.report(index);
      if (this.hasSnapshots) {
        this.check(rules.snapshotRestores, index, () => this.followBySnapshots(entry));
      }
    }
  }

  withOwnGlobals<T>(act: () => T): T {
    return withGlobals(this.globals, act);
  }

  private get hasSnapshots(): boolean {
    return this.references.every(({ ledger }) => ledger.machine.snapshot !== undefined);
  }

  private featuresOf(release: number): Pick<Configuration, 'features'> {
    return { features: this.references[release]?.ledger.hooks.features ?? [] };
  }

  /** @throws TypeError */
  private mustKeepFeatures(): void {
    for (const release of this.releases.keys()) {
      const removed = lacking(this.featuresOf(release - 1), this.featuresOf(release));
      if (removed.length === 0) continue;
      throw new TypeError(
        `Release ${release + 1} lacks the feature ${removed.join(', ')} of release ${release}, so it could not run in that cluster. Never remove a feature, and list the oldest release first.`,
      );
    }
  }

  /** The references that have all enabled features. */
  private supported(): SimReplica[] {
    return this.references.filter(
      ({ extensions }) => lacking(this.configuration, extensions).length === 0,
    );
  }

  /** Like an application that calls `features.require`, a release waits for its new features. */
  private sender(): WorkloadLedger {
    const supported = this.supported().map(({ ledger }) => ledger);
    const [oldest = this.ledger] = supported;
    const senders = supported.filter(({ hooks }) => lacking(hooks, oldest.hooks).length === 0);
    return senders.length > 1 ? this.random.pick(senders) : oldest;
  }

  private newReplica(ledger = this.newLedger()): SimReplica {
    return new SimReplica(ledger);
  }

  private report(index: LogIndex): void {
    const commands = this.ledger.last
      .filter(({ command }) => command.index === index)
      .map(({ command: { data }, result }) => {
        const sentAt = this.sentAt.get(decodeCommand(data).id) ?? 0;
        return { data: payloadOf(data), result, sentAt };
      });
    this.inspector?.committed(index, commands);
  }

  private followBySnapshots(entry: Entry): void {
    const { reading } = this;
    this.restored?.apply(entry);
    if (entry.index % restoreEvery === 0) {
      const { ledger } = this.twin;
      const chunks = this.twin.snapshots(ledger).snapshot();
      // Like a node, apply entries between the chunks only if the machine has promised that they stay the same.
      const safe = ledger.hasStableSnapshots
        ? chunks
        : Array.from(chunks, (one) => Buffer.from(one));
      const rest = safe[Symbol.iterator]();
      const first = rest.next();
      this.reading = {
        configuration: this.configuration,
        first: first.done === true ? [] : [first.value],
        rest,
        later: [],
      };
    } else if (reading?.later.push(entry) === entriesWhileReading) {
      const replica = this.newReplica();
      const state = replica.snapshots(replica.ledger).restore();
      for (const chunk of [...reading.first, ...{ [Symbol.iterator]: () => reading.rest }]) {
        state.write(chunk);
      }
      state.finish();
      replica.restored(reading.configuration);
      for (const later of reading.later) replica.apply(later);
      this.restored = replica;
      this.reading = null;
    }
  }

  private check(
    rule: Rule,
    index: LogIndex,
    act: () => unknown,
    release = this.ledger.release,
  ): void {
    const place = `entry ${index}${this.releases.length > 1 ? ` in release ${release + 1}` : ''}`;
    try {
      if (act() === false) this.journal.violate(rule, `it is false after ${place}`);
    } catch (error) {
      this.journal.violate(rule, `at ${place}: ${String(error)}`);
    }
  }
}

function jumpingGlobals(random: Random): Globals {
  let elapsedMs = 0;
  const elapsed = () => (elapsedMs += random.integer(dateStepMs));
  return { date: () => startDate + elapsed(), elapsed, random };
}
