import type { Effects } from '../../src/core/effects.js';
import type { NodeId } from '../../src/core/entry.js';
import type { Input } from '../../src/core/input.js';
import type { Message, Outbound } from '../../src/core/message.js';
import { defaultTiming } from '../../src/core/options.js';
import { Safety } from './safety.js';
import type { Server } from './server.js';
import { type Envelope, type MessageFilter, Wire } from './wire.js';

/** Called after every step of every server, before the messages of that step are sent. */
export type Watcher = (server: Server, effects: Effects, input: Input) => void;

/**
 * A few servers. Messages stay in flight until the test delivers them, time passes only when the test
 * moves it, and disks complete writes at once except after `slowDisk`. The safety properties of Raft
 * (paper figure 3) are checked after every step.
 */
export class Machines {
  now = 0;
  watch: Watcher = () => undefined;
  protected readonly servers = new Map<NodeId, Server>();
  private readonly wire = new Wire();
  private readonly safety = new Safety();

  get ids(): readonly NodeId[] {
    return [...this.servers.keys()];
  }

  server(id: NodeId): Server {
    const server = this.servers.get(id);
    if (server === undefined) throw new Error(`there is no server ${id}`);
    return server;
  }

  step(id: NodeId, input: Input): void {
    const server = this.server(id);
    const effects = server.step(this.now, input);
    this.watch(server, effects, input);
    this.safety.check(server, effects);
    this.post(
      server,
      effects.messages.filter(({ after }) => after === 0),
    );
    if (!server.hasSlowDisk) this.persist(id);
    for (const task of effects.snapshots) {
      const outcome = server.outcome(task);
      if (outcome !== null) this.step(id, outcome);
    }
  }

  // --- messages ------------------------------------------------------------------------------------

  /** The messages in flight. */
  sent(filter: MessageFilter = {}): readonly Message[] {
    return this.wire.list(filter);
  }

  /** Delivers the messages that are in flight now. Messages sent in response stay in flight. */
  deliver(filter: MessageFilter = {}): void {
    for (const envelope of this.take(filter)) this.hand(envelope);
  }

  /** Delivers messages until none is in flight. */
  settle(): void {
    for (let round = 0; !this.wire.isEmpty; round++) {
      if (round > 1000) throw new Error('messages are still in flight after 1000 rounds');
      this.deliver();
    }
  }

  /** Removes messages from the network. The test can drop them, or pass them to `hand` late or twice. */
  take(filter: MessageFilter = {}): readonly Envelope[] {
    return this.wire.take(filter);
  }

  /** Delivers a message that was removed by `take`. */
  hand({ from, incarnation, to, message }: Envelope): void {
    if (this.server(to).isUp) this.step(to, { type: 'message', from, incarnation, message });
  }

  /** Delivers a message that the test itself has written in the name of `from`. */
  receive(to: NodeId, from: NodeId, message: Message): void {
    const incarnation = this.servers.get(from)?.incarnation ?? `${from}#1`;
    this.hand({ from, incarnation, to, message });
  }

  /** Drops all messages from and to these servers until `heal`. */
  isolate(...ids: readonly NodeId[]): void {
    this.wire.isolate(ids);
  }

  /** Drops all messages between these two servers, in both directions, until `heal`. */
  cut(a: NodeId, b: NodeId): void {
    this.wire.cut(a, b);
  }

  /** Drops these messages until `heal`. */
  lose(filter: MessageFilter): void {
    this.wire.lose(filter);
  }

  heal(): void {
    this.wire.heal();
  }

  // --- time ----------------------------------------------------------------------------------------

  tick(id: NodeId): void {
    this.step(id, { type: 'tick' });
  }

  /** Moves time to the next deadline of this server and ticks no other server. */
  expire(id: NodeId): void {
    const server = this.server(id);
    // After a very late tick, a server assumes that its process was paused and grants a grace period.
    if (this.now - server.nextDeadline > defaultTiming.heartbeatMs) this.tick(id);
    this.now = Math.max(this.now, server.nextDeadline);
    this.tick(id);
  }

  /** Lets time pass for all servers and delivers messages without delay. */
  elapse(ms: number): void {
    const end = this.now + ms;
    this.settle();
    for (let next = this.firstDue(end); next !== null; next = this.firstDue(end)) {
      this.now = Math.max(this.now, next.nextDeadline);
      this.tick(next.id);
      this.settle();
    }
    this.now = end;
  }

  /** Lets time pass while this server's machine is suspended: its monotonic clock does not advance. */
  suspend(id: NodeId, ms: number): void {
    this.now += ms;
    this.server(id).slept += ms;
  }

  // --- disks and processes -------------------------------------------------------------------------

  /** From now on, this disk completes writes only when the test calls `persist`. */
  slowDisk(id: NodeId): void {
    this.server(id).hasSlowDisk = true;
  }

  /** Completes the `count` oldest writes. Default all. */
  persist(id: NodeId, count = Infinity): void {
    const server = this.server(id);
    for (let finished = 0; finished < count; finished++) {
      const done = server.finishWrite();
      if (done === null) return;
      this.post(server, done.released);
      this.step(id, { type: 'persisted', write: done.write });
    }
  }

  takeSnapshot(id: NodeId): void {
    this.step(id, this.server(id).takeSnapshot());
  }

  failWrite(id: NodeId): void {
    const write = this.server(id).writes[0];
    if (write === undefined) throw new Error(`${id} has no pending write`);
    this.step(id, { type: 'persist-failed', write: write.id, fault: 'failed' });
  }

  /** Reports to the server that a write takes too long. */
  stallDisk(id: NodeId): void {
    this.step(id, { type: 'disk-stalled' });
  }

  crash(id: NodeId): void {
    this.server(id).isUp = false;
    this.take({ to: id });
  }

  restart(id: NodeId): void {
    this.server(id).restart(this.now);
  }

  wipe(id: NodeId, incarnation = `${id}#2`): void {
    this.server(id).wipe(this.now, incarnation);
  }

  disconnect(id: NodeId, peer: NodeId): void {
    this.step(id, { type: 'peer-disconnected', peer });
  }

  private post({ id: from, incarnation }: Server, messages: readonly Outbound[]): void {
    const envelopes = messages.map(({ to, message }) => ({ from, incarnation, to, message }));
    this.wire.post(envelopes.filter(({ to }) => this.servers.get(to)?.isUp));
  }

  /** The server with the earliest deadline, if that deadline is not after `end`. */
  private firstDue(end: number): Server | null {
    let first: Server | null = null;
    for (const server of this.servers.values()) {
      const at = server.nextDeadline;
      if (server.isUp && at <= end && at < (first?.nextDeadline ?? Infinity)) first = server;
    }
    return first;
  }
}
