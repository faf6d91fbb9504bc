import { createServer } from 'node:http';
import type { Client } from '@quorate/client';
import { eventually, listenOnFreePort } from '@quorate/test-kit';
import { Server, type ServerOptions } from 'socket.io';
import { io as connectSocket, type ManagerOptions, type Socket } from 'socket.io-client';
import { expect, onTestFinished, vi } from 'vitest';
import { type AdapterOptions, createAdapter } from '../index.js';

export interface Replica {
  readonly io: Server;
  readonly db: Client;
  readonly url: string;
  readonly errors: unknown[];
}

/** A server of socket.io, until the test ends. */
export async function startReplica(
  db: Client,
  options: Partial<ServerOptions> = {},
  adapterOptions: AdapterOptions = {},
  create = createAdapter,
): Promise<Replica> {
  const errors: unknown[] = [];
  const http = createServer();
  const adapter = create(db, { onError: (error) => errors.push(error), ...adapterOptions });
  const io = new Server(http, { ...options, adapter });
  onTestFinished(() => io.close());
  return { io, db, errors, url: `http://127.0.0.1:${await listenOnFreePort(http)}` };
}

export async function untilAllJoined(replicas: readonly Replica[], nsp = '/'): Promise<void> {
  for (const { io } of replicas) {
    await eventually(async () =>
      expect(await io.of(nsp).adapter.serverCount()).toBe(replicas.length),
    );
  }
}

/** Holds the client's messages back until the result is called. */
export function holdWrites(db: Client): () => void {
  let release!: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));
  const keepOpen = db.keepOpen.bind(db);
  vi.spyOn(db, 'keepOpen').mockImplementation((task) => released.then(() => keepOpen(task)));
  return release;
}

/** A client that records its events, and never connects again by itself. */
export class Browser {
  readonly events: unknown[][] = [];
  socket!: Socket;

  static async at(
    { url }: Replica,
    nsp = '/',
    options: Partial<ManagerOptions> = {},
  ): Promise<Browser> {
    const browser = new Browser();
    browser.socket = connectSocket(url + nsp, {
      forceNew: true,
      reconnection: false,
      transports: ['websocket'],
      ...options,
    });
    onTestFinished(() => void browser.socket.disconnect());
    browser.socket.onAny((...event: unknown[]) => browser.events.push(event));
    await browser.#next('connect');
    return browser;
  }

  get names(): unknown[] {
    return this.events.map(([name]) => name);
  }

  /** Waits until the names of all its events are these. */
  async gets(...names: string[]): Promise<void> {
    await eventually(() => expect(this.names).toEqual(names));
  }

  async loseConnection({ io }: Replica): Promise<void> {
    const { id = '' } = this.socket;
    this.socket.io.engine.close();
    await eventually(() =>
      expect([...io._nsps.values()].some((nsp) => nsp.sockets.has(id))).toBe(false),
    );
  }

  /** Like a load balancer that chooses this replica. Returns whether the state was recovered. */
  async returnTo({ url }: Replica): Promise<boolean> {
    Object.assign(this.socket.io, { uri: url });
    Object.assign(this.socket.io.opts, { port: new URL(url).port });
    this.socket.connect();
    await this.#next('connect');
    return this.socket.recovered;
  }

  #next(event: string): Promise<void> {
    return new Promise((resolve) => this.socket.once(event, resolve));
  }
}
