import { isResponse, type Message, type NodeId } from '@quorate/raft';
import {
  agreedProtocol,
  type HelloRefusal,
  MalformedMessageError,
  messageFrame,
  type Reply,
} from '@quorate/raft/internals';
import type { Journal } from '../journal.js';
import { rules } from '../oracles/rules.js';
import type { Random, Span } from '../time/random.js';
import type { Timeline } from '../time/timeline.js';
import type { LinkConditions } from './link-conditions.js';
import { Connection, type Dialling, type End, type Host, type Peer, Port } from './connection.js';

const dialMs: Span = [2, 40];
const redialMs: Span = [50, 300];
/** Some answers to a probe are outdated when they arrive. */
const probeMs: Span = [2, 1500];
const probeTimeoutMs = 3000;
/** Both ends send keep-alives. An end closes the connection if it has received nothing for this long. */
const silenceMs: Span = [2000, 5000];
/** Probability that the bytes that have arrived are delivered in two parts, split at any byte. */
const cutChance = 0.1;
const restMs: Span = [0, 3];

export interface NetworkOptions {
  readonly links: LinkConditions;
  /** Whether a listener refuses diallers that expect another incarnation, as the real transports do. */
  readonly checksIncarnation: boolean;
  /** Whether each frame arrives in one piece, and no answer to a probe is late. Default false. */
  readonly isPunctual?: boolean;
  readonly timeline: Timeline;
  readonly random: Random;
  readonly journal: Journal;
}

/** The connections between the nodes, and the messages on them. */
export class Network {
  /** Ports are found by address, because a member and a copy of its volume have the same id. */
  private readonly ports = new Map<string, Port>();

  constructor(private readonly options: NetworkOptions) {}

  // --- processes -----------------------------------------------------------------------------------

  open(host: Host): Port {
    const port = new Port(host);
    this.ports.set(host.address, port);
    return port;
  }

  /** The process has ended. Its peers learn this as soon as a message can reach them. */
  close(port: Port): void {
    port.isOpen = false;
    this.ports.delete(port.host.address);
    for (const { connection } of port.dialled.values()) {
      if (connection !== null) this.closeEnd(connection, connection.dialler);
    }
    for (const connection of port.accepted.values()) {
      this.closeEnd(connection, connection.listener);
    }
  }

  setPeers(port: Port, peers: readonly Peer[]): void {
    for (const [id, { peer, connection }] of port.dialled) {
      const wanted = peers.find((each) => each.id === id);
      if (wanted?.incarnation === peer.incarnation && wanted.address === peer.address) continue;
      port.dialled.delete(id);
      if (connection !== null) this.closeEnd(connection, connection.dialler);
    }
    for (const peer of peers) {
      if (port.dialled.has(peer.id)) continue;
      const dialling: Dialling = { peer, connection: null };
      port.dialled.set(peer.id, dialling);
      this.dial(port, dialling, dialMs);
    }
  }

  /** Whether it is connected to the peer, and that process still runs, which the dialler cannot know yet. */
  reaches(port: Port, peer: NodeId): boolean {
    const connection = port.dialled.get(peer)?.connection;
    return connection?.dialler.isOpen === true && connection.listener.isOpen;
  }

  /** Asks which node answers at an address. Calls `done` once, later. */
  probe(port: Port, address: string, done: (reply: Reply) => void): void {
    const { timeline, random, links } = this.options;
    const { id } = port.host;
    const cancel = timeline.after(probeTimeoutMs, () =>
      done({ error: 'no answer before the timeout' }),
    );
    const answer = (reply: Reply) => {
      cancel();
      done(reply);
    };
    timeline.after(random.between(dialMs), () => {
      const listener = this.ports.get(address);
      if (listener === undefined) return answer({ error: 'no node listens there' });
      const { host } = listener;
      if (!port.isOpen || !host.isAwake || !links.passes(id, host.id)) return;
      host.greeted(port.host.identity, null);
      const { identity } = host;
      timeline.after(random.early(this.options.isPunctual ? dialMs : probeMs), () => {
        if (links.passes(host.id, id)) answer({ identity });
      });
    });
  }

  /** Closes the connections between these two nodes, in both directions. */
  disconnect(one: NodeId, other: NodeId): void {
    for (const [from, to] of [
      [one, other],
      [other, one],
    ] as const) {
      const port = this.portOf(from);
      const connection = port?.dialled.get(to)?.connection ?? null;
      if (connection === null) continue;
      this.closeEnd(connection, connection.dialler);
      this.closeEnd(connection, connection.listener);
    }
  }

  /** The port of the node itself, not of a copy. */
  private portOf(id: NodeId): Port | undefined {
    return [...this.ports.values()].find(({ host }) => host.id === id && !host.isCopy);
  }

  // --- connections ---------------------------------------------------------------------------------

  private dial(port: Port, dialling: Dialling, delayMs: Span): void {
    this.options.timeline.after(this.options.random.between(delayMs), () => {
      if (!port.isOpen || port.dialled.get(dialling.peer.id) !== dialling) return;
      const { host } = port;
      const { id, incarnation, address: last } = dialling.peer;
      const address = host.directory.addressOf(id) ?? last;
      dialling.peer = { id, incarnation, address };
      const answer = this.findListener(host, dialling.peer);
      if (answer instanceof Port) this.connect(port, dialling, answer);
      else {
        if (host.isAwake) host.directory.failed(id, address, answer);
        this.dial(port, dialling, redialMs);
      }
    });
  }

  /** @returns the port that accepts the dialler, or the refusal; null if no node answers */
  private findListener(host: Host, { id, incarnation, address }: Peer): Port | HelloRefusal | null {
    const listener = this.ports.get(address);
    if (listener?.host.isAwake !== true || !host.isAwake || host.clusterId === null) return null;
    const { links, checksIncarnation } = this.options;
    const { host: other } = listener;
    if (!links.passes(host.id, other.id) || !links.passes(other.id, host.id)) return null;
    other.greeted(host.identity, { nodeId: id, incarnation });
    if (other.id !== id) return { code: 'node-mismatch', message: `the node there is ${other.id}` };
    if (checksIncarnation && other.incarnation !== incarnation) {
      return { code: 'incarnation-mismatch', message: `${id} now has another volume` };
    }
    if (other.clusterId !== null && other.clusterId !== host.clusterId) {
      return { code: 'cluster-mismatch', message: `${id} belongs to ${other.clusterId}` };
    }
    return other.directory.refusalOf(host.identity) ?? listener;
  }

  /** A node may accept a copy only while it cannot reach the original, or does not know this volume as a member. */
  private checkCopy({ id, incarnation }: Host, by: Port): void {
    if (!this.reaches(by, id)) return;
    const { peer, connection } = by.dialled.get(id) ?? {};
    const original = connection?.listener.port.host;
    if (original?.incarnation !== incarnation || peer?.incarnation !== incarnation) return;
    if (original.isCopy) return;
    const detail = `${by.host.id} accepts a copy of ${id} while the original runs`;
    this.options.journal.violate(rules.noCopies, detail);
  }

  private connect(port: Port, dialling: Dialling, listener: Port): void {
    const { clusterId, protocols } = port.host;
    const protocol = agreedProtocol(protocols, listener.host.protocols);
    if (clusterId === null || protocol === null) return;
    if (port.host.isCopy) this.checkCopy(port.host, listener);
    const connection = new Connection(port, listener, clusterId, protocol);
    dialling.connection = connection;
    const { id } = port.host;
    const earlier = listener.accepted.get(id);
    listener.accepted.set(id, connection);
    if (earlier !== undefined) this.closeEnd(earlier, earlier.listener);
    port.host.directory.answered(dialling.peer.id, dialling.peer.address, listener.host.identity);
    port.host.connectionChanged(dialling.peer.id, true);
  }

  /** Closes one end and notifies its process. The other end learns this later, if messages can reach it. */
  private closeEnd(connection: Connection, end: End): void {
    if (!end.isOpen) return;
    end.isOpen = false;
    const opposite = connection.opposite(end);
    if (opposite.isOpen) {
      const { links, timeline, random } = this.options;
      const learn = () => this.closeEnd(connection, opposite);
      links.travel(end.port.host.id, opposite.port.host.id, end.lane, learn);
      timeline.after(random.between(silenceMs), learn);
    }
    if (!end.port.isOpen) return;
    const peer = opposite.port.host.id;
    if (end === connection.dialler) {
      const dialling = end.port.dialled.get(peer);
      if (dialling?.connection !== connection) return;
      dialling.connection = null;
      end.port.host.directory.closed(peer);
      this.dial(end.port, dialling, redialMs);
      end.port.host.connectionChanged(peer, false);
    } else if (end.port.accepted.get(peer) === connection) {
      end.port.accepted.delete(peer);
      end.port.host.disconnected(peer);
    }
  }

  // --- messages ------------------------------------------------------------------------------------

  /**
   * Sends a message, or drops it if there is no connection. Responses use the connection of their requests.
   *
   * A copy can have connections, but no messages: it could vote in a term in which the original has already
   * voted, and only an operator can prevent that.
   * @returns false without a connection
   */
  send(port: Port, to: NodeId, message: Message, traceId?: number): boolean {
    const connection = isResponse(message)
      ? port.accepted.get(to)
      : (port.dialled.get(to)?.connection ?? undefined);
    if (connection === undefined) return false;
    const near = isResponse(message) ? connection.listener : connection.dialler;
    if (near.port.host.isCopy || connection.opposite(near).port.host.isCopy) return true;
    const { random, links } = this.options;
    const { lossChance, duplicateChance } = links.conditions;
    const twice = mayComeTwice(message) && random.chance(duplicateChance);
    const frame = messageFrame(message);
    for (let copies = twice ? 2 : 1; copies > 0; copies--) {
      if (random.chance(lossChance)) continue;
      const arrive = () => this.arrive(connection, near, frame, traceId);
      links.carry(port.host.id, to, near.lane, arrive, message);
    }
    return true;
  }

  private arrive(connection: Connection, near: End, frame: Buffer, traceId?: number): void {
    const far = connection.opposite(near);
    if (!far.port.isOpen || !far.isOpen) {
      // As in TCP, a sender to a closed end learns that it is closed.
      const { id } = far.port.host;
      this.options.links.travel(id, near.port.host.id, far.lane, () =>
        this.closeEnd(connection, near),
      );
      return;
    }
    const { random, timeline, journal, links } = this.options;
    if (random.chance(links.conditions.noiseChance)) {
      far.stream.arrived(corrupted(frame, random), traceId);
      far.stream.isCorrupted = true;
      journal.counts.framesGarbled++;
    } else far.stream.arrived(frame, traceId);
    const isCut = !this.options.isPunctual && random.chance(cutChance);
    const cut = isCut ? random.integer([0, far.stream.waitingBytes]) : 0;
    this.deliver(connection, near, cut);
    if (cut > 0) {
      timeline.after(random.between(restMs), () => this.deliver(connection, near, 0));
    }
  }

  /** Delivers the bytes that have arrived, except the last `left` ones. */
  private deliver(connection: Connection, near: End, left: number): void {
    const far = connection.opposite(near);
    const { id: from, incarnation } = near.port.host;
    const { host } = far.port;
    const { clusterId, protocol } = connection;
    const { journal } = this.options;
    try {
      for (const traced of far.stream.take(left)) {
        if (!far.port.isOpen || !far.isOpen) return;
        journal.counts.messages++;
        host.received({ from, incarnation, clusterId, protocol, ...traced });
      }
    } catch (error) {
      if (!(error instanceof MalformedMessageError)) throw error;
      if (!far.stream.isCorrupted) {
        journal.violate(rules.wireForm, `from ${from} to ${host.id}: ${error.message}`);
      }
      journal.counts.streamsBroken++;
      journal.log(host.id, () => `closes its connection to ${from}: ${error.message}`);
      this.closeEnd(connection, far);
    }
  }
}

function mayComeTwice({ type }: Message): boolean {
  return type !== 'propose-request' && type !== 'membership-request';
}

/**
 * Does not change the length of the frame. The receiver would wait for more bytes, and the oracles could not
 * detect the reason.
 */
function corrupted(frame: Buffer, random: Random): Buffer {
  const bytes = Buffer.from(frame);
  const at = random.integer([4, bytes.length - 1]);
  bytes.writeUInt8(bytes.readUInt8(at) ^ random.integer([1, 255]), at);
  return bytes;
}
