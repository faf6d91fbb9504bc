import type { CoreEvent, Entry, LogWrite, Member, NodeId, SnapshotInfo } from '@quorate/raft';
import {
  defaultElections,
  defaultLimits,
  type Effects,
  encodeConfiguration,
  type Input,
  LogImage,
  type Outbound,
  type RaftCore,
  type RaftState,
  reconcile,
} from '@quorate/raft/internals';
import type { SystemUnderTest } from '../system-under-test.js';
import type { Scope } from './scope.js';
import { fingerprint } from './fingerprint.js';
import { forgetTimes, now, timing } from './frozen-time.js';

type Sent = Pick<Outbound, 'to' | 'message'>;

/** What one action makes visible outside of its node. */
export class Output {
  readonly sent: Sent[] = [];
  readonly committed: Entry[] = [];
  readonly restored: SnapshotInfo[] = [];
  readonly answers: Effects['answers'] = [];
  readonly events: CoreEvent[] = [];
}

/** A snapshot is one chunk, and all commands are equal. */
export const oneByte = Uint8Array.of(1);

/** Constant, so sessions repeat after each restart, which is the worst case. Small, so that they are readable in traces. */
const random = () => 2 ** -40;

/** The production core with a disk in memory, and a driver that keeps the promises of `Effects`. */
export class ModelNode {
  core: RaftCore;
  output = new Output();
  readonly disk = new LogImage();
  /** The latest snapshot on the disk. */
  snapshot: SnapshotInfo | null = null;
  /** The incomplete writes, from id 1 on. Each has a set of the messages that wait for it, so that duplicates do not pile up. */
  writes: { readonly write: LogWrite; readonly held: Map<string, Sent> }[] = [];
  /** The snapshots that were received, and are not stored yet. */
  received: SnapshotInfo[] = [];

  /** Starts in term 1, with a committed configuration. */
  constructor(
    readonly id: NodeId,
    members: readonly Member[],
    private readonly scope: Scope,
    private readonly product: Pick<SystemUnderTest, 'core'>,
  ) {
    const data = encodeConfiguration({ members, outgoing: null });
    const entries = [{ index: 1, term: 1, type: 'configuration', data }] as const;
    const hardState = { term: 1, votedFor: null };
    this.disk.apply([{ id: 0, hardState, base: null, commit: 1, entries }]);
    this.core = this.openCore();
    this.perform(() => this.step({ type: 'tick' }));
  }

  /** The core's private state. */
  get raft(): RaftState {
    return this.core['state'] as RaftState;
  }

  get fingerprint(): string {
    return fingerprint([this.core, this.disk, this.snapshot, this.writes, this.received]);
  }

  perform(action: (node: ModelNode) => void): Output {
    this.output = new Output();
    action(this);
    while (!this.scope.slowDisks && this.writes.length > 0) this.completeWrite();
    forgetTimes(this.raft);
    return this.output;
  }

  step(input: Input): void {
    const { write, messages, snapshots, committed, answers, events } = this.core.step(now, input);
    if (write !== null) this.writes.push({ write: { ...write, id: 0 }, held: new Map() });
    for (const { to, message, after } of messages) {
      const sent = { to, message };
      if (after === 0) this.output.sent.push(sent);
      else this.writes[after - 1]?.held.set(fingerprint(sent), sent);
    }
    this.output.committed.push(...committed);
    this.output.answers.push(...answers);
    this.output.events.push(...events);
    for (const task of snapshots) {
      if (task.type === 'read') this.step({ ...task, type: 'snapshot-read', data: oneByte });
      else if (task.type === 'store') this.received.push(task.snapshot);
      else if (task.type === 'restore') this.output.restored.push(task.snapshot);
      else if (task.type === 'compact') this.disk.compact(task.upTo);
    }
  }

  /** Loses all that is not on the disk. */
  restart(): void {
    this.writes = [];
    this.received = [];
    this.core = this.openCore();
    this.step({ type: 'tick' });
  }

  /** Also lowers all write ids by one, so that a state does not depend on the number of earlier writes. */
  completeWrite(): void {
    const oldest = this.writes.shift();
    if (oldest === undefined) return;
    this.disk.apply([oldest.write]);
    this.output.sent.push(...oldest.held.values());
    const { disk, campaign } = this.raft;
    for (const write of (disk as unknown as { pending: { id: number }[] }).pending) write.id--;
    disk.lastWrite--;
    if (campaign !== null) Object.assign(campaign, { write: Math.max(0, campaign.write - 1) });
    this.step({ type: 'persisted', write: 0 });
  }

  takeSnapshot(): void {
    const meta = this.core.snapshotMeta(this.core.commitIndex);
    this.snapshot = { ...meta, id: `${this.id}@${meta.index}`, bytes: 1 };
    this.step({ type: 'snapshot-taken', snapshot: this.snapshot });
  }

  storeSnapshot(): void {
    const snapshot = this.received.shift();
    if (snapshot === undefined) return;
    if (snapshot.index > (this.snapshot?.index ?? 0)) this.snapshot = snapshot;
    this.step({ type: 'snapshot-stored', snapshot, received: 1 });
  }

  private openCore(): RaftCore {
    const { id, disk, snapshot } = this;
    const { hardState, base, commitIndex, entries } = disk;
    const identity = { nodeId: id, incarnation: id, clusterId: null };
    const onDisk = { identity, hardState, base, commitIndex, entries: [...entries] };
    const { stored, write } = reconcile(onDisk, snapshot);
    if (write !== null) disk.apply([write]);
    const { preVote = false, maxAppendEntries = defaultLimits.maxAppendEntries } = this.scope;
    const elections = { ...defaultElections, preVote };
    const limits = { ...defaultLimits, maxAppendEntries, trailingEntries: 0, snapshotPercent: 0 };
    const options = { timing, elections, limits, leaseReads: false, random, now };
    return this.product.core({ ...stored, ...options, id, incarnation: id, snapshot });
  }
}
