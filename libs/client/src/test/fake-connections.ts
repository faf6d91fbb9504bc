import { EventEmitter } from 'node:events';
import { ChannelRequest } from '@quorate/contract';
import { onTestFinished, vi } from 'vitest';
import * as dispatchers from '../http/dispatcher.js';
import { opcodes, type Socket } from '../http/web-socket.js';
import { onAbort } from '../time/on-abort.js';
import type { FakeCluster } from './fake-cluster.js';

interface UpgradeHandler {
  onUpgrade(status: number, headers: null, socket: Socket): void;
}

/** Connects the global `fetch` and the channels to a fake cluster, until the test ends. */
export class FakeConnections {
  readonly channels: FakeChannel[] = [];
  /** The forgotten connections that are still in the pool of `fetch`, by host name. */
  readonly #forgotten = new Map<string, number>();

  constructor(private readonly cluster: FakeCluster) {
    const dispatch = ({ origin }: { origin: string }, handler: UpgradeHandler) => {
      const channel = new FakeChannel(cluster, origin);
      this.channels.push(channel);
      handler.onUpgrade(101, null, channel);
    };
    const dispatcher = vi.spyOn(dispatchers, 'channelDispatcher').mockReturnValue({ dispatch });
    vi.stubGlobal('fetch', this.#fetch);
    onTestFinished(() => {
      dispatcher.mockRestore();
      vi.unstubAllGlobals();
    });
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
    const { hostname } = new URL(url);
    const forgotten = this.#forgotten.get(hostname) ?? 0;
    if (forgotten === 0) return this.cluster.fetch(url, init);
    this.#forgotten.set(hostname, forgotten - 1);
    return new Promise((_, reject) => onAbort(init.signal!, () => reject(new Error('aborted'))));
  };
}

/** A WebSocket that carries renewals, and declines other requests. */
class FakeChannel extends EventEmitter implements Socket {
  isSilent = false;
  /** Of the frame with which the client has ended the connection. */
  lastOpcode: number | null = null;
  renewals = 0;
  #idleTimer: NodeJS.Timeout | undefined;
  readonly ref = () => undefined;
  readonly unref = () => undefined;

  constructor(
    private readonly cluster: FakeCluster,
    private readonly origin: string,
  ) {
    super();
  }

  setTimeout(ms: number): void {
    clearTimeout(this.#idleTimer);
    this.#idleTimer = setTimeout(() => this.emit('timeout'), ms);
  }

  write(frame: Uint8Array): void {
    this.#idleTimer?.refresh();
    if (this.isSilent) return;
    void this.#respond(requestIn(frame)).then((response) => this.emit('data', frameWith(response)));
  }

  end(frame: Uint8Array): void {
    this.lastOpcode = frame[0]! & 0x0f;
    this.destroy();
  }

  destroy(): void {
    clearTimeout(this.#idleTimer);
    this.isSilent = true;
  }

  async #respond({ id, method, path, json }: ChannelRequest): Promise<object> {
    if (path !== '/leases/renew') return { id };
    this.renewals++;
    const init = { method, body: JSON.stringify(json) };
    const response = await this.cluster.fetch(this.origin + path, init);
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
