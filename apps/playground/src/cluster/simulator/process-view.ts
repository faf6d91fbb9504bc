import { encodeCommand, KvStateMachine } from '@quorate/kv';
import { nodeStatus, TraceService } from '@quorate/observe';
import type {
  CoreEvent,
  LoggedEntry,
  Message,
  NodeId,
  RaftStatus,
  Received,
  RunnerEvent,
  Tap,
} from '@quorate/raft';
import { EventRing, LogView, Tapping } from '@quorate/raft/internals';
import { decodeCommand, type Process, type ProcessWatch } from '@quorate/raft-sim/parts';
import type { WatchedNode } from '../run.js';

/** Shows a process of the simulator like a `RaftNode`, with the same parts that record events and messages there. */
export class ProcessView implements ProcessWatch, WatchedNode {
  readonly trace: TraceService;
  /** The simulator has a state machine of its own, so the page finds no keys here. */
  readonly store = new KvStateMachine();
  readonly raft: WatchedNode['raft'];
  private readonly ring: EventRing;
  private readonly tapping: Tapping;

  /** @param now the time of the simulation */
  constructor(
    readonly process: Process,
    readonly run: string,
    now: () => number,
  ) {
    const ring = new EventRing(now);
    const tapping = new Tapping(now, (error) => {
      throw error;
    });
    const raft = {
      log: new KeyLogView(process.core.log),
      get status() {
        return statusOf(process);
      },
      get marks() {
        const { lastIndex: last, durableIndex: durable, commitIndex: commit, log } = process.core;
        return { last, lastTerm: log.lastTerm, durable, commit, applied: process.appliedIndex };
      },
      get traffic() {
        return process.driver.meters.traffic.byPeer();
      },
      get lastEventSeq() {
        return ring.lastSeq;
      },
      eventsAfter: (seq: number, limit = Infinity) => ring.after(seq, limit),
      metrics: () => ({ ...process.driver.metrics(), transport: null }),
      tap: (tap: Tap) => tapping.open(tap),
    };
    this.raft = raft;
    this.ring = ring;
    this.tapping = tapping;
    this.trace = new TraceService({ node: raft }, run);
  }

  get status() {
    return nodeStatus(this.raft.status, this.process.ledger.size, null);
  }

  told(event: CoreEvent | RunnerEvent): void {
    this.ring.push(event);
  }

  sent(to: NodeId, message: Message): number | undefined {
    return this.tapping.sent(to, message);
  }

  received(received: Received): void {
    this.tapping.received(received);
  }

  changed(): void {
    this.tapping.changed();
  }
}

/** The simulator's commands as those of the key-value store, which the page can read. */
class KeyLogView extends LogView {
  override entries(...range: Parameters<LogView['entries']>): readonly LoggedEntry[] {
    return super.entries(...range).map((entry) => {
      return entry.command === null ? entry : { ...entry, command: asKeyCommand(entry.command) };
    });
  }
}

function asKeyCommand(data: Uint8Array): Uint8Array {
  const { key, action } = decodeCommand(data);
  const name = `key ${key}`;
  if (action.type === 'remove' || action.value === null) {
    return encodeCommand({ type: 'remove', key: name });
  }
  return encodeCommand({ type: 'set', key: name, value: Buffer.from(String(action.value)) });
}

function statusOf(process: Process): RaftStatus {
  const { id, core, lifetime, driver, replica, incarnation, clusterId, address } = process;
  const status = core.status(lifetime.now);
  const { members } = status.configuration;
  return {
    ...status,
    incarnation,
    clusterId,
    address,
    leader: driver.failures.leaderHint(),
    appliedIndex: driver.appliedIndex,
    sessions: replica.sessions.status,
    connections: members
      .filter((member) => member.id !== id)
      .map((member) => {
        const connected = process.reaches(member.id);
        return { id: member.id, connected, error: null, protocol: null };
      }),
    copies: [],
    awaited: null,
  };
}
