import { MessageType } from 'socket.io-adapter';
import type { Envelope, Message } from '../messages.js';

type HeartbeatType =
  | MessageType.INITIAL_HEARTBEAT
  | MessageType.HEARTBEAT
  | MessageType.ADAPTER_CLOSE;

export function isHeartbeat({ type }: Message): boolean {
  return (
    type === MessageType.INITIAL_HEARTBEAT ||
    type === MessageType.HEARTBEAT ||
    type === MessageType.ADAPTER_CLOSE
  );
}

interface OwnServer {
  readonly heartbeatInterval: number;
  readonly heartbeatTimeout: number;
  readonly namespaces: ReadonlyMap<string, unknown>;
  send(type: HeartbeatType, nsp: string): void;
  onChange(): void;
}

/** Servers of release 0.3 find each other by heartbeats in each namespace. This class sends heartbeats only while such a server runs. */
export class OlderServers {
  /** When each older server was last heard, by namespace. */
  readonly #heardAt = new Map<string, Map<string, number>>();
  readonly #timer: ReturnType<typeof setInterval>;

  constructor(private readonly own: OwnServer) {
    this.#timer = setInterval(() => this.#sendHeartbeatsAndExpire(), own.heartbeatInterval).unref();
  }

  idsIn(nsp: string): string[] {
    return [...(this.#heardAt.get(nsp)?.keys() ?? [])];
  }

  /** Each server has the main namespace, so one initial heartbeat there gets an answer from all older servers. */
  onAdded(nsp: string): void {
    if (nsp === '/' || this.#heardAt.size > 0) this.own.send(MessageType.INITIAL_HEARTBEAT, nsp);
  }

  onRemoved(nsp: string): void {
    if (nsp === '/' || this.#heardAt.size > 0) this.own.send(MessageType.ADAPTER_CLOSE, nsp);
  }

  onRead({ from, time, message: { type, nsp } }: Envelope): void {
    if (time !== undefined || typeof type !== 'number') return;
    if (type === MessageType.ADAPTER_CLOSE) return this.#forget(nsp, from);
    const { namespaces } = this.own;
    if (this.#heardAt.size === 0) {
      for (const name of namespaces.keys()) this.own.send(MessageType.INITIAL_HEARTBEAT, name);
    } else if (type === MessageType.INITIAL_HEARTBEAT && namespaces.has(nsp)) {
      this.own.send(MessageType.HEARTBEAT, nsp);
    }
    const servers = this.#heardAt.get(nsp) ?? new Map<string, number>();
    this.#heardAt.set(nsp, servers.set(from, performance.now()));
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #sendHeartbeatsAndExpire(): void {
    for (const [nsp, servers] of this.#heardAt) {
      if (this.own.namespaces.has(nsp)) this.own.send(MessageType.HEARTBEAT, nsp);
      for (const [id, time] of servers) {
        if (performance.now() - time > this.own.heartbeatTimeout) this.#forget(nsp, id);
      }
    }
  }

  #forget(nsp: string, id: string): void {
    const servers = this.#heardAt.get(nsp);
    servers?.delete(id);
    if (servers?.size === 0) this.#heardAt.delete(nsp);
    this.own.onChange();
  }
}
