import type { Configuration, Entry, Limits, LogIndex } from '@quorate/raft';
import { decodeConfiguration, noConfiguration, Replica } from '@quorate/raft/internals';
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
  readonly outcomes = new Map<string, string>();
  private readonly globals: Globals;
  private readonly ledger: WorkloadLedger;
  private readonly reference: SimReplica;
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
    readonly workload: Workload,
    readonly journal: Journal,
    private readonly random: Random,
  ) {
    this.globals = jumpingGlobals(random.fork());
    this.ledger = this.newLedger();
    this.reference = this.newReplica(this.ledger);
    this.twin = this.newReplica();
  }

  /** A state machine without snapshots keeps its whole log. */
  get limits(): Partial<Limits> {
    return this.hasSnapshots
      ? {}
      : { snapshotEntries: never, snapshotBytes: never, snapshotPercent: 0 };
  }

  newLedger(): WorkloadLedger {
    return new WorkloadLedger(this);
  }

  start(cluster: Cluster): void {
    this.inspector = this.workload.inspect?.(cluster, this.ledger.machine, this.random);
  }

  async finish(): Promise<void> {
    await this.inspector?.finish();
  }

  payload(id: number, given?: Uint8Array): Uint8Array {
    this.sentAt.set(id, this.journal.now);
    return given ?? this.workload.command(this.random, this.ledger.machine);
  }

  otherEncoding(data: Uint8Array): Uint8Array | null {
    return this.ledger.hooks.otherEncoding?.(data) ?? null;
  }

  committed(entries: readonly Entry[]): void {
    for (const entry of entries) {
      const { index } = entry;
      this.check(rules.nodesKeepRunning, index, () => {
        this.reference.apply(entry);
        this.twin.apply(entry);
      });
      this.check(rules.invariant, index, () => this.workload.invariant?.(this.ledger.machine));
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
    return this.ledger.machine.snapshot !== undefined;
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
    if (entry.type === 'configuration') this.configuration = decodeConfiguration(entry.data);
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

  private check(rule: Rule, index: LogIndex, act: () => unknown): void {
    try {
      if (act() === false) this.journal.violate(rule, `it is false after entry ${index}`);
    } catch (error) {
      this.journal.violate(rule, `at entry ${index}: ${String(error)}`);
    }
  }
}

function jumpingGlobals(random: Random): Globals {
  let elapsedMs = 0;
  const elapsed = () => (elapsedMs += random.integer(dateStepMs));
  return { date: () => startDate + elapsed(), elapsed, random };
}
