import type { Command, Entry, LogIndex, NodeId, Outcome } from '@quorate/raft';
import { type ReadNeeds, Replica } from '@quorate/raft/internals';
import type { Journal } from '../journal.js';
import { checkHistory } from '../linearizability/check.js';
import {
  type Action,
  describeAction,
  describeOperation,
  type Operation,
  type Value,
} from '../linearizability/operation.js';
import {
  type Checkpoint,
  decodeCommand,
  encodeCommand,
  type KeyCommand,
  Ledger,
  type Observation,
} from '../world/ledger.js';
import { rules } from './rules.js';

/** What the history needs of a running workload. */
export interface WorkloadCommands {
  /** The workload's part of the write with this id. */
  payload(id: number, given?: Uint8Array): Uint8Array;
  otherEncoding(data: Uint8Array): Uint8Array | null;
  committed(entries: readonly Entry[]): void;
}

/** The number of latest calls that are printed for an impossible history. */
const witnessLines = 12;

/** A client's write or read that has begun. */
interface StartedCall {
  readonly key: number;
  /** Number of its beginning in the order of all beginnings and ends. */
  readonly begun: number;
  /** The highest log index that a call saw which had ended before this one began. */
  readonly floor: LogIndex;
}

export interface BegunRead extends StartedCall {
  readonly needs: ReadNeeds;
}

export interface BegunWrite extends StartedCall {
  readonly id: number;
  readonly action: KeyCommand['action'];
  /** The command for the log. */
  readonly data: Uint8Array;
}

/** A write that a client will begin. The history adds a value that no other write has. */
export interface WriteRequest {
  readonly key: number;
  readonly type: KeyCommand['action']['type'];
  /** Minimum size of the command. */
  readonly bytes: number;
  /** The command for the workload, if the client has drawn it itself. */
  readonly payload?: Uint8Array;
}

interface Known {
  outcome: Outcome | null;
  index: LogIndex | null;
  /** The digest of the state after the write. */
  digest?: number;
}

/** Tolerance for staleness limits, because nodes measure them with clocks that may be slow. */
const clockGrace = 1.1;

/**
 * Checks the results of clients in two ways. First, with the log: a write takes effect at its index, and a
 * read after the last command that it saw. Calls are linearizable exactly if none takes effect before a call
 * that had ended when it began. Second, at the end of the run and without any log: a checker tests whether
 * the responses alone are possible.
 */
export class History {
  private readonly writes: Known[] = [];
  /** All calls, except writes that were not applied. */
  private readonly operations = new Map<number, Operation>();
  /** The digest of the state after each committed command. An entry can have several. */
  private readonly checkpoints = new Map<LogIndex, readonly number[]>([[0, [0]]]);
  /** The virtual time at which each command was committed, in log order. */
  private readonly commits: { readonly index: LogIndex; readonly at: number }[] = [];
  private readonly ledger = new Ledger();
  /** Applies the committed log once, with sessions, as the reference for all nodes. */
  private readonly replica = new Replica<Observation>({
    stateMachine: {
      apply: (command) => this.commandApplied(command),
      raftExtensions: { otherEncoding: (data) => this.workload?.otherEncoding(data) ?? null },
    },
    tell: () => undefined,
  });
  private readonly lastSeen = new Map<number, Value>();
  private latest: LogIndex = 0;
  private moments = 0;

  constructor(
    private readonly journal: Journal,
    private readonly workload?: WorkloadCommands,
  ) {}

  // --- the cluster's side --------------------------------------------------------------------------

  committed(entries: readonly Entry[]): void {
    for (const entry of entries) if (entry.type !== 'configuration') this.replica.apply(entry);
    this.workload?.committed(entries);
  }

  applied(id: NodeId, checkpoint: Checkpoint): void {
    if (this.checkpoints.get(checkpoint.index)?.includes(checkpoint.digest) === true) return;
    const detail = `the state of ${id} after entry ${checkpoint.index} differs from that of the committed log`;
    this.journal.violate(rules.appliedInOrder, detail);
  }

  /** Called for each committed command; if it is retried in a session, only for the first copy. */
  private commandApplied(command: Command): Observation {
    const { index, data } = command;
    const observation = this.ledger.apply(command);
    const { digest } = observation.checkpoint;
    this.checkpoints.set(index, [...(this.checkpoints.get(index) ?? []), digest]);
    this.commits.push({ index, at: this.journal.now });
    const { id } = decodeCommand(data);
    const write = this.writes[id];
    if (write === undefined) return observation;
    if (write.index !== null) {
      const detail = `write ${id} is applied at ${write.index} and at ${index}`;
      this.journal.violate(rules.appliedOnce, detail);
    }
    write.index = index;
    write.digest = digest;
    if (write.outcome === 'not-applied') this.brokenPromise(id, index);
    return observation;
  }

  // --- the clients' side ---------------------------------------------------------------------------

  beginWrite({ key, type, bytes, payload }: WriteRequest): BegunWrite {
    const id = this.writes.push({ outcome: null, index: null }) - 1;
    const action = this.actionFor(id, key, type);
    const began = this.begin(key, action);
    const data = encodeCommand({ id, key, action }, this.workload?.payload(id, payload) ?? bytes);
    return { ...began, id, action, data };
  }

  beginRead(key: number, needs: ReadNeeds): BegunRead {
    return { ...this.begin(key, { type: 'get' }), needs };
  }

  acknowledged(write: BegunWrite, index: LogIndex, observation: Observation): void {
    const { id, floor } = write;
    this.journal.counts.writesAcknowledged++;
    const committedAt = this.writes[id]?.index ?? null;
    if (committedAt !== index || this.writes[id]?.digest !== observation.checkpoint.digest) {
      const where = committedAt === null ? 'nowhere' : `at ${committedAt}`;
      const detail = `write ${id} is acknowledged at ${index}, but was committed ${where}, or its result is wrong`;
      this.journal.violate(rules.acknowledged, detail);
    }
    if (index <= floor) {
      const detail = `write ${id} has index ${index}, but a call that had ended before it began saw index ${floor}`;
      this.journal.violate(rules.linearizable, detail);
    }
    this.end(write, index, observation.seen);
    this.lastSeen.set(write.key, 'value' in write.action ? write.action.value : null);
  }

  writeFailed({ id, begun }: BegunWrite, outcome: Outcome): void {
    const { counts } = this.journal;
    if (outcome === 'unknown') counts.writesUnknown++;
    else {
      counts.writesRefused++;
      this.operations.delete(begun);
    }
    const write = this.writes[id];
    if (write === undefined) return;
    write.outcome = outcome;
    if (outcome === 'not-applied' && write.index !== null) this.brokenPromise(id, write.index);
  }

  answered(
    read: BegunRead,
    id: NodeId,
    { checkpoint: { index, digest }, seen }: Observation,
  ): void {
    const { floor, needs } = read;
    const { consistency, minIndex } = needs;
    const isStrong = consistency === 'linearizable' || consistency === 'lease';
    this.journal.counts.readsAnswered++;
    if (this.checkpoints.get(index)?.at(-1) !== digest) {
      const detail = `a read at ${id} saw a state after entry ${index} that never existed`;
      this.journal.violate(rules.linearizable, detail);
    }
    if (index < minIndex) {
      const detail = `a read at ${id} that required entry ${minIndex} saw the state after entry ${index}`;
      this.journal.violate(rules.readsFromIndex, detail);
    }
    if (consistency === 'bounded') this.isFresh(needs, id, index);
    if (isStrong && index < floor) {
      const detail = `a ${consistency} read at ${id} saw the state after entry ${index}, but a call that had ended before it began saw ${floor}`;
      this.journal.violate(rules.linearizable, detail);
    }
    if (isStrong) this.end(read, index, seen);
    else this.operations.delete(read.begun);
    this.lastSeen.set(read.key, seen);
  }

  private isFresh({ maxStaleMs }: ReadNeeds, id: NodeId, index: LogIndex): void {
    const { now } = this.journal;
    const old = this.commits.findLast(({ at }) => at < now - maxStaleMs * clockGrace);
    if (old === undefined || old.index <= index) return;
    const age = (now - old.at).toFixed(1);
    const detail = `a read at ${id} that may be ${maxStaleMs} ms stale saw the state after entry ${index}, but ${old.index} was committed ${age} ms ago`;
    this.journal.violate(rules.boundedStaleness, detail);
  }

  readFailed(): void {
    this.journal.counts.readsFailed++;
  }

  /** Checks at the end of the run whether the responses alone are possible. */
  judge(): void {
    const { journal } = this;
    const judgement = checkHistory([...this.operations.values()]);
    if (judgement.verdict === 'undetermined') journal.counts.historiesUndetermined++;
    if (judgement.verdict !== 'violated') return;
    const { key, witness } = judgement;
    journal.log('ORACLE', () => witness.slice(-witnessLines).map(describeOperation).join('; '));
    const last = witness.reduce((a, b) => ((a.ended ?? 0) > (b.ended ?? 0) ? a : b));
    const detail = `no order of the calls explains the results for key ${key}; the last one is that of: ${describeAction(last.action)}`;
    journal.violate(rules.linearizable, detail);
  }

  private actionFor(id: number, key: number, type: WriteRequest['type']): KeyCommand['action'] {
    if (type === 'compare-and-set') {
      return { type, expected: this.lastSeen.get(key) ?? null, value: id };
    }
    return type === 'set' ? { type, value: id } : { type };
  }

  private begin(key: number, action: Action): StartedCall {
    const begun = ++this.moments;
    this.operations.set(begun, { key, action, begun, ended: null, seen: undefined });
    return { key, begun, floor: this.latest };
  }

  private end({ begun }: StartedCall, index: LogIndex, seen: Value): void {
    const operation = this.operations.get(begun);
    if (operation === undefined) return;
    this.operations.set(begun, { ...operation, ended: ++this.moments, seen });
    this.latest = Math.max(this.latest, index);
  }

  private brokenPromise(id: number, index: LogIndex): void {
    const detail = `write ${id} was reported as "not-applied", but has index ${index}`;
    this.journal.violate(rules.notApplied, detail);
  }
}
