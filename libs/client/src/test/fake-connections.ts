import { EventEmitter } from 'node:events';
import { ChannelRequest, helloPath } from '@quorate/contract';
import { onTestFinished, vi } from 'vitest';
import * as dispatchers from '../http/dispatcher.js';
import { opcodes, type Socket } from '../http/web-socket.js';
import { onAbort } from '../time/on-abort.js';
import type { FakeCluster } from './fake-cluster.js';

interface UpgradeHandler {
  onUpgrade(status: number, headers: null, socket: Socket): void;
  onError(error: unknown): void;
}

/** Connects the global `fetch` and the channels to a fake cluster, until the test ends. */
export class FakeConnections {
  readonly channels: FakeChannel[] = [];
  /** The routes of the requests that have used `fetch`, each after its host name. */
  readonly fetched: string[] = [];
  /** false for nodes that decline the hello, for example when they are low on memory. */
  knowsHello = true;
  /** The forgotten connections that are still in the pool of `fetch`, by host name. */
  readonly #forgotten = new Map<string, number>();

  constructor(private readonly cluster: FakeCluster) {
    const dispatch = ({ origin }: { origin: string }, handler: UpgradeHandler) => {
      const channel = new FakeChannel(cluster, origin, this.knowsHello);
      const accept = ({ ok }: Response) => {
        if (!ok) throw new Error('no upgrade');
        this.channels.push(channel);
        handler.onUpgrade(101, null, channel);
      };
      channel
        .request('GET', '/channel')
        .then(accept)
        .catch((error: unknown) => handler.onError(error));
    };
    const dispatcher = vi.spyOn(dispatchers, 'plainDispatcher').mockReturnValue({ dispatch });
    vi.stubGlobal('fetch', this.#fetch);
    onTestFinished(() => {
      dispatcher.mockRestore();
      vi.unstubAllGlobals();
    });
  }

  /** The nodes of the open channels. */
  get open(): string[] {
    return this.channels.flatMap(({ node, isClosed }) => (isClosed ? [] : node));
  }

  /** Pushes the node's present report, with these fields. */
  async push(node: string, more = {}): Promise<void> {
    const json: unknown = await this.cluster.status(node, more).json();
    for (const channel of this.channels) {
      if (channel.node === node) channel.deliver({ id: 0, status: 200, json });
    }
  }

  /**
   * Silences the open connections, as a NAT does that has lost its table. New connections work.
   * @param idle the pooled connections to each node. Each swallows one request
   */
  forget(idle: number): void {
    for (const channel of this.channels) channel.isSilent = true;
    for (const id of this.cluster.members) this.#forgotten.set(id, idle);
  }

  readonly #fetch = (url: string, init: RequestInit): Promise<Response> => {
    const { hostname, pathname } = new URL(url);
    this.fetched.push(`${hostname} ${init.method} ${pathname}`);
    const forgotten = this.#forgotten.get(hostname) ?? 0;
    if (forgotten === 0) return this.cluster.fetch(url, init);
    this.#forgotten.set(hostname, forgotten - 1);
    return new Promise((_, reject) => onAbort(init.signal!, () => reject(new Error('aborted'))));
  };
}

/** A WebSocket that passes its requests to the cluster, where the hello is `GET /hello`. A failed request breaks it. */
class FakeChannel extends EventEmitter implements Socket {
  readonly node: string;
  isSilent = false;
  isClosed = false;
  /** Of the frame with which the client has ended the connection. */
  lastOpcode: number | null = null;
  renewals = 0;
  #idleTimer: NodeJS.Timeout | undefined;
  readonly ref = () => undefined;
  readonly unref = () => undefined;

  constructor(
    private readonly cluster: FakeCluster,
    private readonly origin: string,
    private readonly knowsHello: boolean,
  ) {
    super();
    this.node = new URL(origin).hostname;
  }

  setTimeout(ms: number): void {
    clearTimeout(this.#idleTimer);
    if (!this.isClosed) this.#idleTimer = setTimeout(() => this.emit('timeout'), ms);
  }

  write(frame: Uint8Array): void {
    this.#idleTimer?.refresh();
    if (this.isSilent) return;
    this.#respond(requestIn(frame)).then(
      (response) => this.deliver(response),
      () => this.emit('close'),
    );
  }

  end(frame: Uint8Array): void {
    this.lastOpcode = frame[0]! & 0x0f;
    this.destroy();
  }

  destroy(): void {
    clearTimeout(this.#idleTimer);
    this.isSilent = this.isClosed = true;
  }

  deliver(message: object): void {
    if (!this.isSilent) this.emit('data', frameWith(message));
  }

  request(method: string, target: string, json?: unknown): Promise<Response> {
    const { signal } = new AbortController();
    return this.cluster.fetch(this.origin + target, { method, body: JSON.stringify(json), signal });
  }

  async #respond({ id, method, path, query, json }: ChannelRequest): Promise<object> {
    if (path === helloPath && !this.knowsHello) return { id };
    if (path === '/leases/renew') this.renewals++;
    const response = await this.request(method, query === '' ? path : `${path}?${query}`, json);
    return { id, status: response.status, json: await response.json() };
  }
}

/** In place of a frame's length: the length follows in two bytes. */
const twoBytes = 126;

function requestIn(frame: Uint8Array): ChannelRequest {
  const maskAt = (frame[1]! & 0x7f) < twoBytes ? 2 : 4;
  const content = frame.subarray(maskAt + 4).map((byte, i) => byte ^ frame[maskAt + (i % 4)]!);
  return ChannelRequest.parse(JSON.parse(new TextDecoder().decode(content)));
}

function frameWith(response: object): Buffer {
  const content = Buffer.from(JSON.stringify(response));
  const header = Buffer.of(0x80 | opcodes.text, twoBytes, 0, 0);
  header.writeUInt16BE(content.length, 2);
  return Buffer.concat([header, content]);
}
