import { spawn } from 'node:child_process';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { renameSync, writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { connect as connectTcp, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import type { INestApplication } from '@nestjs/common';
import { type Client, connect, type ConnectOptions } from '@quorate/client';
import {
  type LeaseGranted,
  type Lock,
  maxChannelRequestBytes,
  type SessionOpened,
} from '@quorate/contract';
import { queue } from '@quorate/queue';
import { NodeBudget } from '@quorate/services';
import { listenOnFreePort, temporaryFolder, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { WebSocket } from 'ws';
import { hasCode } from '../../../libs/client/dist/error.js';
import { Channel } from '../../../libs/client/dist/http/channel.js';
import { frameOf, opcodes } from '../../../libs/client/dist/http/web-socket.js';
import { Call } from '../../../libs/client/dist/routing/call.js';
import { Channel as NodeChannel } from '../src/gateway/channel.js';
import { serve } from '../src/server.js';
import { RawChannel } from './raw-channel.js';

const tokenOf = (name: string) => `${name}-3f9c0a7b1d2e4c5f6a8b3f9c0a7b1d2e`;
const headersOf = (name: string) => ({ authorization: `Bearer ${tokenOf(name)}` });
const roles = { admin: 'operator', app: 'writer', viewer: 'reader', former: 'writer' };

class GuardedNode extends HostedNode {
  app: INestApplication | undefined;
  override server: HostedNode['server'] = {
    start: async (starting) => (this.app = (await serve().start(starting)) as INestApplication),
  };

  override fetch(path: string, init: RequestInit = {}): Promise<Response> {
    return super.fetch(path, { headers: headersOf('admin'), ...init });
  }
}

const dir = temporaryFolder(afterAll);
let node: GuardedNode;

function writeTokens(without?: string): void {
  const kept = Object.entries(roles).filter(([name]) => name !== without);
  const lines = kept.map(([name, role]) => `${role} ${tokenOf(name)} ${name}\n`);
  writeFileSync(join(dir, 'new'), lines.join(''));
  renameSync(join(dir, 'new'), join(dir, 'tokens'));
}

beforeAll(async () => {
  writeTokens();
  const cluster = await Cluster.start(GuardedNode, 1, { QUORATE_TOKENS_FILE: join(dir, 'tokens') });
  node = cluster.nodes[0]!;
  return () => cluster[Symbol.asyncDispose]();
});

async function metric(line: string): Promise<number> {
  const lines = (await (await node.fetch('/metrics')).text()).split('\n');
  return Number(lines.find((one) => one.startsWith(`quorate_${line} `))?.split(' ')[1]);
}

/** Stands before the node, notes the requests of HTTP, and can disturb channels. */
class Proxy {
  readonly requests: string[] = [];
  readonly channels: Socket[] = [];
  messages = 0;
  onChannel: 'passes' | 'refuses' | 'is silent' | 'loses an answer' | 'spoils an answer' = 'passes';
  url = '';

  static async start(): Promise<Proxy> {
    const proxy = new Proxy();
    const server = createServer((client) => proxy.#pass(client));
    proxy.url = `http://127.0.0.1:${await listenOnFreePort(server)}`;
    onTestFinished(() => void server.close());
    return proxy;
  }

  #pass(client: Socket): void {
    const upstream = connectTcp(node.httpPort, '127.0.0.1');
    const isChannel = () => this.channels.includes(client);
    for (const [one, other] of [
      [client, upstream],
      [upstream, client],
    ] as const) {
      one.on('error', () => undefined).on('close', () => other.destroy());
    }
    client.on('data', (bytes) => {
      const line = /^[A-Z]+ \/[\w/]*/.exec(bytes.toString('latin1'))?.[0];
      if (line === 'GET /channel') {
        this.channels.push(client);
        if (this.onChannel === 'refuses') return void client.end('HTTP/1.1 403 No\r\n\r\n');
      } else if (isChannel()) {
        this.messages++;
        if (this.onChannel === 'is silent') return;
      } else if (line !== undefined && line !== 'GET /status') this.requests.push(line);
      upstream.write(bytes);
    });
    upstream.on('data', (bytes) => {
      if (!isChannel() || !this.onChannel.endsWith('an answer')) return void client.write(bytes);
      if (this.onChannel === 'loses an answer') client.destroy();
      else client.write(bytes.toString('latin1').replace('"json"', '"junk"'), 'latin1');
      this.onChannel = 'passes';
    });
  }
}

function clientAt({ url }: Proxy, options: ConnectOptions = {}): Client {
  const db = connect(url, { token: tokenOf('app'), discover: false, ...options });
  onTestFinished(() => db.close());
  return db;
}

/** Returns a client whose last call has travelled on its channel. */
async function withChannel(options?: ConnectOptions): Promise<{ db: Client; proxy: Proxy }> {
  const proxy = await Proxy.start();
  const db = clientAt(proxy, options);
  await until('the channel is open', async () => {
    await db.set('opening', '');
    return proxy.requests.splice(0).length === 0;
  });
  // A busy machine may have spoiled an opening.
  proxy.channels.splice(0, proxy.channels.length - 1);
  return { db, proxy };
}

/** Changes the age of the client's channel at one of its ends. A faked clock would also move the timers of the node. */
async function setAge(db: Client, end: 'client' | 'node', ageMs: number): Promise<void> {
  const { mock } =
    end === 'client'
      ? vi.spyOn(Channel.prototype, 'isUsable', 'get')
      : vi.spyOn(NodeChannel.prototype, 'isClosed', 'get');
  await db.get('a');
  Object.defineProperty(mock.contexts.at(-1), 'openedAt', { get: () => performance.now() - ageMs });
}

describe('a client', () => {
  // On a busy machine, a ping could be under way at any time, and a call would then use HTTP.
  beforeEach(() => {
    vi.spyOn(Channel.prototype, 'checkSilence').mockReturnValue();
    return () => void vi.restoreAllMocks();
  });

  it('sends keys, transactions, lists, leases and waiting locks on one channel', async () => {
    const { db, proxy } = await withChannel();
    await db.set('all/a', 'é');
    expect(await db.get('all/a')).toBe('é');
    expect(await db.increment('all/n')).toBe(1);
    expect((await db.list('all/').next()).value).toMatchObject({ key: 'all/a' });
    const own = await Promise.all([db.lease(), db.lease(), db.lease()]);
    const held = own.map((lease) => db.lock('all', () => db.increment('all/n'), { lease }));
    expect((await Promise.all(held)).toSorted()).toEqual([2, 3, 4]);
    await own[0].revoke();
    expect(proxy.requests.filter((line) => !line.includes('/sessions'))).toEqual([]);
    expect(proxy.channels).toHaveLength(1);
  });

  it("has its requests on a channel counted under its token's name", async () => {
    const { db, proxy } = await withChannel();
    const before = await metric('token_requests_total{name="app"}');
    await db.get('a');
    expect(proxy.requests).toEqual([]);
    expect(await metric('token_requests_total{name="app"}')).toBeGreaterThan(before);
  });

  it('uses HTTP for a large request or answer, and keeps its channel', async () => {
    const { db, proxy } = await withChannel();
    const large = 'x'.repeat(300_000);
    await db.set('large/a', large);
    expect(await db.get('large/a')).toBe(large);
    expect((await db.list('large/').next()).value?.text()).toBe(large);
    const mixed = await Promise.all([db.increment('large/n'), db.get('large/a')]);
    expect(mixed).toEqual([1, large]);
    const failed = await db.txn({
      if: [{ key: 'large/a', exists: false }],
      then: [{ type: 'remove', key: 'large/n' }],
      else: [{ type: 'get', key: 'large/a' }],
    });
    expect(failed.succeeded).toBe(false);
    expect(await db.get('large/n')).toBe('1');
    const batch = 'POST /batch';
    expect(proxy.requests).toEqual([batch, batch, 'GET /kv', batch, batch]);
    expect(proxy.channels).toHaveLength(1);
  });

  it('repeats a write over HTTP if the channel loses its answer, and it is applied once', async () => {
    const { db, proxy } = await withChannel();
    proxy.onChannel = 'loses an answer';
    expect(await db.increment('once')).toBe(1);
    expect(proxy.requests).toEqual(['POST /batch']);
    expect(await db.get('once')).toBe('1');
  });

  it('does not send a group of add calls again if its outcome is unknown', async () => {
    const { db, proxy } = await withChannel();
    const jobs = queue(db, 'unknown');
    const { messages } = proxy;
    proxy.onChannel = 'spoils an answer';
    const additions = await Promise.allSettled([jobs.add('a'), jobs.add('b')]);
    const unknown = { reason: { outcome: 'unknown' } };
    expect(additions).toMatchObject([unknown, unknown]);
    expect(proxy).toMatchObject({ messages: messages + 1, requests: [] });
    expect(await jobs.counts()).toMatchObject({ waiting: 2 });
  });

  it('uses HTTP after it has given up a call, but leaves the channel open', async () => {
    const { db, proxy } = await withChannel();
    proxy.onChannel = 'is silent';
    const control = new AbortController();
    const sent = vi.spyOn(Channel.prototype, 'send').mock;
    const { messages } = proxy;
    const write = db.set('silent', '', { signal: control.signal });
    await until('the call is sent', () => proxy.messages > messages);
    control.abort();
    await expect(write).rejects.toMatchObject({ outcome: 'unknown' });
    await until('the request is given up', () => sent.settledResults[0]?.type === 'rejected');
    expect(await db.get('silent')).toBeNull();
    expect(proxy.requests).toEqual(['GET /kv']);
    expect(proxy.channels[0]?.destroyed).toBe(false);
  });

  it('closes a silent channel while the node answers over HTTP, and repeats its calls', async () => {
    const { db, proxy } = await withChannel();
    proxy.onChannel = 'is silent';
    vi.restoreAllMocks();
    const failed = vi.spyOn(Call.prototype, 'attemptFailed');
    expect(await db.increment('after silence')).toBe(1);
    expect(String(failed.mock.calls[0])).toContain('its channel is silent');
  });

  it.each(['refuses', 'is silent'] as const)(
    'stays with HTTP, and tries only once, if a proxy %s at the opening',
    async (habit) => {
      const proxy = await Proxy.start();
      proxy.onChannel = habit;
      vi.restoreAllMocks();
      const db = clientAt(proxy);
      let calls = 0;
      await until('the opening has failed', async () => {
        await db.get(String(++calls));
        return proxy.channels[0]?.destroyed;
      });
      for (let i = 0; i < 10; i++) await db.get(String(++calls));
      expect(proxy.requests).toHaveLength(calls);
      expect(proxy.channels).toHaveLength(1);
    },
  );

  it('with its own fetch opens no channel', async () => {
    const proxy = await Proxy.start();
    const db = clientAt(proxy, { fetch: (url, init) => fetch(url, init) });
    for (let i = 0; i < 20; i++) await db.get('a');
    expect(proxy.channels).toEqual([]);
  });

  it.each(['fetch', 'the dispatcher'])(
    'sends every call through %s as soon as that is replaced',
    async (what) => {
      const { db, proxy } = await withChannel();
      const name = what === 'fetch' ? 'fetch' : Symbol.for('undici.globalDispatcher.1');
      const before = Reflect.get(globalThis, name) as typeof fetch & { dispatch(): unknown };
      const replacement =
        what === 'fetch' ? before.bind(null) : { dispatch: before.dispatch.bind(before) };
      Reflect.set(globalThis, name, replacement);
      try {
        for (let i = 0; i < 20; i++) await db.get('a');
      } finally {
        Reflect.set(globalThis, name, before);
      }
      expect(proxy.requests).toHaveLength(20);
      expect(proxy.channels).toHaveLength(1);
    },
  );

  it('is refused once its token is withdrawn, and opens a new channel with the next token', async () => {
    let name = 'former';
    const fixed = await withChannel({ token: tokenOf(name) });
    const { db, proxy } = await withChannel({ token: () => tokenOf(name) });
    writeTokens('former');
    name = 'app';
    const refusal = await until('the token is refused', () =>
      fixed.db.get('a').then(
        () => null,
        (error: unknown) => error,
      ),
    );
    expect(refusal).toMatchObject({ code: 'unauthorized', status: 401 });
    await until('a second channel opens', async () => {
      await db.set('rotated', '');
      return proxy.channels.length === 2;
    });
  });

  it('replaces its channel within a minute, while calls continue and a wait for a lock stays open', async () => {
    const { db, proxy } = await withChannel();
    // On a busy machine, the opening could reach its time limit.
    vi.spyOn(AbortSignal, 'timeout').mockReturnValue(new AbortController().signal);
    const failed = vi.spyOn(Call.prototype, 'attemptFailed');
    const holder = await db.lease();
    await node.fetch(`/locks/replaced?lease=${holder.id}`, { method: 'POST' });
    const wait = db.lock('replaced', () => 'granted');
    await until('the call waits', async () => {
      return ((await (await node.fetch('/locks/replaced')).json()) as Lock).waiters === 1;
    });

    const ended = vi.spyOn(Channel.prototype, 'end').mock;
    await setAge(db, 'client', 50_000);
    await until('the successor has taken over', async () => {
      await db.get('a');
      return ended.calls.length > 0;
    });
    await holder.revoke();
    expect(await wait).toBe('granted');
    await until('the first channel is closed', () => proxy.channels[0]?.destroyed);
    expect(proxy.channels).toHaveLength(2);
    expect(proxy.requests).toEqual([]);
    expect(failed.mock.calls.filter(([error]) => !hasCode(error, 'lock-waiting'))).toEqual([]);
  });

  it('leaves its channel within a minute if a proxy refuses the successor', async () => {
    const { db, proxy } = await withChannel();
    proxy.onChannel = 'refuses';
    await setAge(db, 'client', 50_000);
    await db.get('a');
    await until('the successor is refused', () => proxy.channels[1]?.destroyed);
    await setAge(db, 'client', 59_000);
    expect(proxy.requests).toEqual([]);
    await db.get('a');
    expect(proxy.requests).toEqual(['GET /kv']);
    await until('the channel is closed', () => proxy.channels[0]?.destroyed);
    expect(proxy.channels).toHaveLength(2);
  });

  it('that keeps its channel for a minute is sent back to HTTP by the node, and loses no call', async () => {
    const { db, proxy } = await withChannel();
    await setAge(db, 'node', 61_000);
    const [count] = await Promise.all([db.increment('too old'), db.lease()]);
    expect(count).toBe(1);
    expect(proxy.requests).toEqual(expect.arrayContaining(['POST /batch', 'POST /leases']));
    await until('the channel is closed', () => proxy.channels[0]?.destroyed);
  });

  it('opens and uses its channel under a tracer of fetch', async () => {
    const trace = () => undefined;
    subscribe('undici:request:create', trace);
    onTestFinished(() => void unsubscribe('undici:request:create', trace));
    const { db, proxy } = await withChannel();
    for (let i = 0; i < 30; i++) await db.set('traced', '');
    expect(proxy.requests).toEqual([]);
  });

  it('serializes a large value only for HTTP', async () => {
    const { db, proxy } = await withChannel();
    const send = vi.spyOn(Channel.prototype, 'send');
    await db.set('large', 'x'.repeat(maxChannelRequestBytes));
    expect(proxy.requests).toEqual(['POST /batch']);
    expect(send.mock.calls.filter(([{ path }]) => path === '/batch')).toEqual([]);
  });

  it('closes its channel when it is closed', async () => {
    const { db, proxy } = await withChannel();
    const end = vi.spyOn(Channel.prototype, 'end');
    await db.close();
    expect(end).toHaveBeenCalled();
    await until('the channel is closed', () => proxy.channels[0]?.destroyed);
  });

  it('lets its program end while the channel is idle', async () => {
    const proxy = await Proxy.start();
    const script = `import { connect } from '@quorate/client';
      const db = connect('${proxy.url}', { token: '${tokenOf('app')}', discover: false });
      process.stdin.resume();
      while (!process.stdin.readableEnded) await db.get('a');
      setTimeout(() => process.exit(1), 20_000).unref();`;
    const child = spawn(process.execPath, ['--input-type=module', '-e', script], {
      cwd: import.meta.dirname,
    });
    onTestFinished(() => void child.kill());
    await until('calls use the channel', () => proxy.messages > 2);
    child.stdin.end();
    expect(await once(child, 'exit')).toEqual([0, null]);
  });
});

describe('a node', () => {
  const open = (name: string) => RawChannel.open(node.url, headersOf(name));
  const auditOf = (name: string) => node.output.split('\n').filter((line) => line.includes(name));

  it.each([
    ['no token', {}, 401],
    ['an unknown token', headersOf('stranger'), 401],
    ['a foreign origin', { ...headersOf('app'), origin: 'https://example.com' }, 403],
    ['a foreign host', { ...headersOf('app'), host: 'example.com' }, 403],
  ])(
    'refuses a channel with %s, and logs that if the token is known',
    async (_, headers, status) => {
      const before = auditOf('GET /channel').length;
      await expect(RawChannel.open(node.url, headers)).rejects.toThrow(String(status));
      expect(auditOf('GET /channel')).toHaveLength(before + (status === 403 ? 1 : 0));
    },
  );

  it('declines other routes, even for an operator', async () => {
    const channel = await open('admin');
    for (const line of ['POST /snapshot', 'DELETE /kv?all=true', 'POST /locks/a', 'GET /log']) {
      expect(await channel.ask(line), line).toEqual({ id: expect.any(Number) as number });
    }
  });

  it('explains a request for a channel that has lost its upgrade', async () => {
    const response = await node.fetch('/channel');
    expect([response.status, await response.text()]).toEqual([
      400,
      expect.stringContaining('A proxy must forward the headers Upgrade and Connection.'),
    ]);
  });

  it('opens and closes a session', async () => {
    const channel = await open('app');
    const { id } = (await channel.ask('POST /sessions'))!.json as SessionOpened;
    const { sessions } = await node.status();
    expect(await channel.ask(`DELETE /sessions/${id}`)).toEqual({ id: 2, status: 204 });
    expect((await node.status()).sessions).toBeLessThan(sessions);
  });

  it('has space for 5,000 idle channels in the default budget, and reserves a message only while it is incomplete', async () => {
    const { channels, streams } = node.app!.get(NodeBudget);
    await until('no channel is open', () => channels.usedBytes + streams.usedBytes === 0);
    const channel = await open('app');
    await channel.ask('GET /locks');
    expect(streams.usedBytes).toBe(0);
    expect(5000 * channels.usedBytes).toBeLessThan(
      new NodeBudget(1536 * 2 ** 20).channels.limitBytes,
    );
    channel.socket.send('{', { fin: false });
    await until('the message is reserved', () => streams.usedBytes > maxChannelRequestBytes);
    channel.socket.terminate();
    await until('the memory is free', () => channels.usedBytes + streams.usedBytes === 0);
  });

  it('frees the memory of a message that has arrived in pieces', async () => {
    const { streams } = node.app!.get(NodeBudget);
    await until('no message is reserved', () => streams.usedBytes === 0);
    const socket = new WebSocket(`${node.url}/channel`, { headers: headersOf('app') });
    onTestFinished(() => socket.terminate());
    const [{ socket: tcp }] = (await once(socket, 'upgrade')) as [IncomingMessage];
    const request = JSON.stringify({ id: 1, method: 'GET', path: '/locks', query: '' });
    const frame = frameOf(opcodes.text, Buffer.from(request.padEnd(1000)));
    tcp.write(frame.subarray(0, -1));
    await until('the message is reserved', () => streams.usedBytes > maxChannelRequestBytes);
    tcp.write(frame.subarray(-1));
    await once(socket, 'message');
    expect(streams.usedBytes).toBe(0);
  });

  it('replaces an idle channel with a Close frame at its connection limit', async () => {
    const budget = node.app!.get(NodeBudget);
    const { socket } = await open('app');
    const { connections } = budget;
    const others = connections.reserve(connections.limitBytes - connections.usedBytes);
    onTestFinished(() => others?.release());
    const closed = once(socket, 'close');
    await until('the channel is replaced', () => {
      const next = connectTcp(node.httpPort, '127.0.0.1').on('error', () => undefined);
      onTestFinished(() => void next.destroy());
      return socket.readyState !== socket.OPEN;
    });
    expect((await closed)[0]).toBe(1001);
  });

  it('refuses a request for another cluster', async () => {
    const answer = await (await open('app')).ask('GET /locks', null, 'another');
    expect(answer).toMatchObject({ status: 421, json: { code: 'wrong-cluster' } });
  });

  it.each([
    ['is no request', '[]'],
    ['is too long', JSON.stringify('x'.repeat(maxChannelRequestBytes))],
  ])('closes a channel whose message %s', async (_, message) => {
    const channel = await open('app');
    channel.socket.send(message);
    await once(channel.socket, 'close');
    expect(await (await open('app')).ask('GET /locks')).toMatchObject({ status: 200 });
  });

  it('logs refused writes, removals of several keys and the end of a foreign lease', async () => {
    const [viewer, app, admin] = [await open('viewer'), await open('app'), await open('admin')];
    const keys = ['audit/a', 'audit/b'];
    const sets = { operations: keys.map((key) => ({ type: 'set', key, value: '' })) };
    await viewer.ask('POST /batch', sets);
    expect(await viewer.ask('POST /leases?ttlMs=60000')).toMatchObject({ status: 403 });
    expect(auditOf('viewer')).toEqual([
      expect.stringMatching(/POST \/batch.*403 needs-writer/),
      expect.stringMatching(/POST \/leases.*403 needs-writer/),
    ]);

    await app.ask('POST /batch', sets);
    await app.ask('POST /batch', { operations: keys.map((key) => ({ type: 'remove', key })) });
    expect(auditOf('audit/a')).toEqual([expect.stringMatching(/app.*127.0.0.1.*removes 2 keys/)]);

    const { id } = (await app.ask('POST /leases?ttlMs=60000'))!.json as LeaseGranted;
    await admin.ask(`DELETE /leases/${id}`);
    expect(auditOf(`DELETE /leases/${id}`)).toEqual([expect.stringContaining('(owner: app)')]);
  });

  it('serves the requests of open channels when it has no room for another channel', async () => {
    const { channels } = node.app!.get(NodeBudget);
    await until('no channel is open', () => channels.usedBytes === 0);
    const channel = await open('app');
    const others = channels.reserve(channels.limitBytes - channels.usedBytes);
    onTestFinished(() => others?.release());
    expect(await (await open('app')).ask('GET /locks')).toBeNull();
    const answers = await Promise.all(Array.from({ length: 50 }, () => channel.ask('GET /locks')));
    expect(new Set(answers.map((answer) => answer?.status))).toEqual(new Set([200]));
  });

  it('with QUORATE_CHANNELS=off refuses channels, and serves clients over HTTP', async () => {
    await using cluster = await Cluster.start(HostedNode, 1, { QUORATE_CHANNELS: 'off' });
    const { url } = cluster.nodes[0]!;
    await expect(RawChannel.open(url)).rejects.toThrow('404');
    await using db = connect(url);
    for (let count = 1; count <= 10; count++) expect(await db.increment('n')).toBe(count);
  });

  it('accepts a request in 64 fragments, and answers a ping before each of them', async () => {
    const { socket } = await open('app');
    const text = JSON.stringify({ id: 1, method: 'GET', path: '/locks', query: '' }).padEnd(64);
    for (let i = 0; i < 64; i++) {
      socket.ping(String(i));
      expect(String(await once(socket, 'pong'))).toBe(String(i));
      socket.send(text.charAt(i), { fin: i === 63 });
    }
    const [answer] = (await once(socket, 'message')) as [Buffer];
    expect(JSON.parse(String(answer))).toMatchObject({ id: 1, status: 200 });
  });

  it('answers the latest of many pings, without a pong for each of them', async () => {
    const channel = await open('app');
    const pongs: string[] = [];
    channel.socket.on('pong', (content) => pongs.push(String(content).trim()));
    for (let i = 1; i <= 300; i++) {
      channel.socket.ping(String(i).padEnd(125));
      if (i % 100 === 0) expect(await channel.ask('GET /locks')).toMatchObject({ status: 200 });
    }
    await until('the latest ping is answered', () => pongs.at(-1) === '300');
    expect(pongs.length).toBeLessThan(300);
  });

  it.each(['fragment', 'ping', 'pong'] as const)(
    'closes a channel that sends too many %ss without a whole request',
    async (frame) => {
      const { socket } = await open('app');
      const content = ' '.repeat(125);
      for (let i = 0; i < 200; i++) {
        if (frame === 'fragment') socket.send(content, { fin: false });
        else socket[frame](content);
      }
      // After a minute, the node would close the channel for its silence.
      await until('the channel is closed', () => socket.readyState === socket.CLOSED, {
        withinMs: 50_000,
      });
    },
  );

  it('counts requests by their route', async () => {
    const line = 'http_requests_total{route="/leases/:id",status="4xx"}';
    const before = await metric(line);
    await (await open('app')).ask('GET /leases/999999');
    expect(await metric(line)).toBe(before + 1);
  });

  it('reads no requests while their answers are not read, and frees all memory afterwards', async () => {
    const channel = await open('app');
    const value = 'x'.repeat(60_000);
    await channel.ask('POST /batch', { operations: [{ type: 'set', key: 'unread', value }] });
    const answered = 'http_requests_total{route="/batch",status="2xx"}';
    const [before, usedBefore] = [await metric(answered), await metric('budget_used_bytes')];
    channel.socket.pause();
    let sent = 0;
    await until('the node stops reading', async () => {
      for (const last = sent + 50; sent < last; sent++) {
        void channel.ask('POST /batch', { operations: [{ type: 'get', key: 'unread' }] });
      }
      return sent - ((await metric(answered)) - before) > 200;
    });
    expect(await metric('budget_used_bytes')).toBeGreaterThan(usedBefore + value.length);
    channel.socket.resume();
    expect(await channel.ask('GET /locks')).toMatchObject({ status: 200 });
    channel.socket.terminate();
    await until('the memory is free', async () => (await metric('budget_used_bytes')) < usedBefore);
  });
});
