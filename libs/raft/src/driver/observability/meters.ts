import type { LogWrite } from '../../core/effects.js';
import { EntryBatch } from '../../core/entry-batch.js';
import type { Entries, Entry, NodeId } from '../../core/entry.js';
import type { CoreEvent, StepDownReason } from '../../core/event.js';
import type { MessageType } from '../../core/message.js';
import type { Timing } from '../../core/options.js';
import { RaftError, type RaftErrorCode } from '../../errors.js';
import type { Call } from '../calls/call.js';
import { hasRealTimers } from '../clock.js';
import type { RunnerEvent, SnapshotAttempt } from '../event.js';
import type { Consistency } from '../options.js';
import type { HistogramData, PeerTraffic, RaftMetrics } from './metrics.js';

/** Bounds for durations, in milliseconds. */
export const durationBounds: readonly number[] = [
  0.1, 0.25, 0.5, 1, 2.5, 5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000,
];

export const countBounds: readonly number[] = [1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1024, 4096];

/** Peers that are counted individually. If there are more, the counts of the oldest are merged. */
const maxPeers = 100;

type Counts<Name extends string> = Partial<Record<Name, number>>;

/** Counts a node's work for its metrics. Derived figures are computed only when `read` is called. */
export class Meters {
  private readonly proposals = {
    accepted: 0,
    failed: {} as Counts<RaftErrorCode>,
    latency: new Histogram(durationBounds),
  };
  private readonly reads = {
    served: {} as Counts<Consistency>,
    failed: {} as Counts<RaftErrorCode>,
    latency: new Histogram(durationBounds),
  };
  private readonly log = {
    committed: 0,
    applied: 0,
    appliedBytes: 0,
    writes: 0,
    writtenBytes: 0,
    writeDuration: new Histogram(durationBounds),
    batch: new Histogram(countBounds),
  };
  readonly traffic = new Traffic();
  private readonly elections = {
    started: 0,
    won: 0,
    leaderChanges: 0,
    stepDowns: {} as Counts<StepDownReason>,
  };
  private readonly replication = { rejected: 0 };
  private readonly snapshots = {
    taken: 0,
    takeDuration: new Histogram(durationBounds),
    sent: 0,
    installed: 0,
    installDuration: new Histogram(durationBounds),
    failed: {} as Counts<SnapshotAttempt>,
  };
  private installingSince = 0;
  private readonly storage = {
    failedWrites: 0,
    stalls: 0,
    stallDuration: new Histogram(durationBounds),
  };
  readonly pauses = new Histogram(durationBounds);
  private longest = { pauseMs: 0, writeMs: 0 };

  /** Counts a pause of the process if a heartbeat that is this late could miss an election timeout. */
  ticked(lateMs: number, { electionMs, heartbeatMs }: Timing): void {
    if (lateMs + heartbeatMs < electionMs[0] || !hasRealTimers()) return;
    this.pauses.observe(lateMs);
    this.longest.pauseMs = Math.max(this.longest.pauseMs, lateMs);
  }

  /** The longest pause and disk write since the last call. */
  takeLongest(): { pauseMs: number; writeMs: number } {
    const { longest } = this;
    this.longest = { pauseMs: 0, writeMs: 0 };
    return longest;
  }

  // --- calls -----------------------------------------------------------------------------------------

  /** Counts a call that waited and got its result. Calls that complete immediately are not passed here. */
  succeeded(call: Call<unknown>, now: number, commands = 1): void {
    const latency = now - (call.deadline - call.timeoutMs);
    if (call.kind === 'proposal') {
      this.proposals.accepted += commands;
      this.proposals.latency.observe(latency);
    } else if (call.kind === 'read') {
      this.served(call.needs.consistency);
      this.reads.latency.observe(latency);
    }
  }

  failed(call: Call<unknown>, error: unknown, commands = 1): void {
    if (call.kind === 'single' || !(error instanceof RaftError)) return;
    count(
      call.kind === 'proposal' ? this.proposals.failed : this.reads.failed,
      error.code,
      commands,
    );
  }

  served(consistency: Consistency): void {
    count(this.reads.served, consistency);
  }

  // --- the log ---------------------------------------------------------------------------------------

  committed(entries: Entries): void {
    this.log.committed += entries.length;
  }

  applied(entry: Entry): void {
    this.log.applied++;
    if (entry.type === 'command') this.log.appliedBytes += entry.data.length;
  }

  /** Counts a batch that became durable with one sync. */
  written(batch: readonly LogWrite[], durationMs: number): void {
    const { log } = this;
    let entries = 0;
    for (const write of batch) {
      const { length, size } = EntryBatch.of(write.entries);
      entries += length;
      log.writtenBytes += size;
    }
    log.writes++;
    log.writeDuration.observe(durationMs);
    if (durationMs > this.longest.writeMs && hasRealTimers()) this.longest.writeMs = durationMs;
    log.batch.observe(entries);
  }

  // --- everything that is reported as an event ---------------------------------------------------------

  event(event: CoreEvent | RunnerEvent, now: number): void {
    switch (event.type) {
      case 'election-started':
        if (!event.preVote) this.elections.started++;
        return;
      case 'election-won':
        this.elections.won++;
        return;
      case 'leader-changed':
        if (event.leader !== null) this.elections.leaderChanges++;
        return;
      case 'stepped-down':
        count(this.elections.stepDowns, event.reason);
        return;
      case 'append-rejected':
        this.replication.rejected++;
        return;
      case 'snapshot-taken':
        this.snapshots.taken++;
        this.snapshots.takeDuration.observe(event.durationMs);
        return;
      case 'snapshot-sent':
        this.snapshots.sent++;
        return;
      case 'snapshot-receiving':
        this.installingSince = now;
        return;
      case 'snapshot-installed':
        this.snapshots.installed++;
        this.snapshots.installDuration.observe(now - this.installingSince);
        return;
      case 'snapshot-failed':
        count(this.snapshots.failed, event.attempt);
        return;
      case 'write-failed':
        this.storage.failedWrites++;
        return;
      case 'disk-stalled':
        this.storage.stalls++;
        return;
      case 'disk-recovered':
        this.storage.stallDuration.observe(event.ms);
        return;
      default:
        return;
    }
  }

  read(queues: RaftMetrics['queues']): Omit<RaftMetrics, 'transport'> {
    const { proposals, reads, log, traffic, elections, replication, snapshots, storage } = this;
    return {
      proposals: {
        ...proposals,
        failed: { ...proposals.failed },
        latency: proposals.latency.read(),
      },
      reads: {
        served: { ...reads.served },
        failed: { ...reads.failed },
        latency: reads.latency.read(),
      },
      log: { ...log, writeDuration: log.writeDuration.read(), batch: log.batch.read() },
      messages: traffic.total(),
      elections: { ...elections, stepDowns: { ...elections.stepDowns } },
      replication: { ...replication },
      snapshots: {
        ...snapshots,
        takeDuration: snapshots.takeDuration.read(),
        installDuration: snapshots.installDuration.read(),
        failed: { ...snapshots.failed },
      },
      storage: { ...storage, stallDuration: storage.stallDuration.read() },
      queues,
    };
  }
}

function count<Name extends string>(counts: Counts<Name>, name: Name, by = 1): void {
  counts[name] = (counts[name] ?? 0) + by;
}

/** Counts values in fixed buckets, so observing a value allocates no memory. */
export class Histogram {
  private count = 0;
  private sum = 0;
  private max = 0;
  private readonly counts: number[];

  constructor(private readonly bounds: readonly number[]) {
    this.counts = new Array<number>(bounds.length + 1).fill(0);
  }

  observe(value: number): void {
    let bucket = 0;
    while (value > (this.bounds[bucket] ?? Infinity)) bucket++;
    this.counts[bucket] = (this.counts[bucket] ?? 0) + 1;
    this.count++;
    this.sum += value;
    if (value > this.max) this.max = value;
  }

  read(): HistogramData {
    const { count, sum, max, bounds, counts } = this;
    return { count, sum, max, bounds, counts: [...counts] };
  }
}

/** Counts messages by peer and type. */
export class Traffic {
  private readonly peers = new Map<
    NodeId,
    { sent: Counts<MessageType>; received: Counts<MessageType> }
  >();
  private readonly others = {
    sent: {} as Counts<MessageType>,
    received: {} as Counts<MessageType>,
  };

  sent(to: NodeId, type: MessageType): void {
    count(this.of(to).sent, type);
  }

  received(from: NodeId, type: MessageType): void {
    count(this.of(from).received, type);
  }

  byPeer(): ReadonlyMap<NodeId, PeerTraffic> {
    return this.peers;
  }

  total(): PeerTraffic {
    const total = { sent: { ...this.others.sent }, received: { ...this.others.received } };
    for (const counts of this.peers.values()) addAll(total, counts);
    return total;
  }

  private of(peer: NodeId): { sent: Counts<MessageType>; received: Counts<MessageType> } {
    const known = this.peers.get(peer);
    if (known !== undefined) return known;
    const counts = { sent: {}, received: {} };
    this.peers.set(peer, counts);
    if (this.peers.size > maxPeers) this.forgetOldest();
    return counts;
  }

  private forgetOldest(): void {
    for (const [peer, counts] of this.peers) {
      addAll(this.others, counts);
      this.peers.delete(peer);
      return;
    }
  }
}

function addAll(
  total: { sent: Counts<MessageType>; received: Counts<MessageType> },
  more: PeerTraffic,
): void {
  for (const direction of ['sent', 'received'] as const) {
    for (const [type, messages] of Object.entries(more[direction])) {
      count(total[direction], type as MessageType, messages);
    }
  }
}
