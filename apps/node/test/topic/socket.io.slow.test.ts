import { type Client, connect } from '@quorate/client';
import { createAdapter } from '@quorate/client/socket.io';
import type { ServerOptions } from 'socket.io';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../../../tools/test-kit/index.mjs';
import { Cluster } from '../cluster.js';
import { HostedNode } from '../hosted-node.js';
import { oneNode } from '../stores/one-node.js';
import { Browser, startReplica, untilAcquainted } from './socket-servers.js';

const newClient = oneNode();

async function twoReplicas(options?: Partial<ServerOptions>) {
  const db = newClient();
  const start = () => startReplica(db.withPrefix('app/'), options);
  const [a, b] = [await start(), await start()];
  await untilAcquainted([a, b]);
  return { a, b, start };
}

/** Holds the client's transactions back until the result is called. */
function holdWrites(db: Client): () => void {
  let release!: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));
  const txn = db.txn.bind(db);
  vi.spyOn(db, 'txn').mockImplementation((...args) => released.then(() => txn(...args)));
  return release;
}

describe('two servers', () => {
  it('share their rooms, and keep the order of calls', async () => {
    const { a, b } = await twoReplicas();
    const [near, far, outside] = [await Browser.at(a), await Browser.at(b), await Browser.at(b)];
    a.io.except(outside.socket.id!).socketsJoin('room');
    a.io.to('room').emit('inside');
    a.io.local.emit('local');
    a.io.socketsLeave('room');
    a.io.to('room').emit('nobody');
    a.io.emit('all');
    a.io.disconnectSockets();
    await eventually(() =>
      expect([near, far, outside].some((one) => one.socket.connected)).toBe(false),
    );
    expect([near.names, far.names, outside.names]).toEqual([
      ['inside', 'local', 'all'],
      ['inside', 'all'],
      ['all'],
    ]);
  });

  it('give binary data and text to a far socket as to a near one', async () => {
    const { a, b } = await twoReplicas();
    const [near, far] = [await Browser.at(a), await Browser.at(b)];
    const bytes = new Uint8Array([0, 255, 1, 2]);
    const binary = { list: [Buffer.from(bytes), bytes.subarray(1, 3), bytes.buffer] };
    a.io.emit('data', binary, '\0bAAAA', '\0', '\ud800', new Date(0), undefined, new Map());
    await Promise.all([near.gets('data'), far.gets('data')]);
    expect(far.events).toEqual(near.events);
  });

  it('answer fetchSockets, acknowledgements and serverSideEmit', async () => {
    const { a, b } = await twoReplicas();
    b.io.on('connection', (socket) => (socket.data = { user: 'ann' }));
    b.io.on('double', (n: number, answer: (n: number) => void) => answer(2 * n));
    for (const [i, replica] of [a, b].entries()) {
      (await Browser.at(replica)).socket.on('ask', (answer: (i: number) => void) => answer(i));
    }
    expect(await a.io.fetchSockets()).toMatchObject([{ data: {} }, { data: { user: 'ann' } }]);
    expect(await a.io.timeout(30_000).emitWithAck('ask')).toBeOneOf([
      [0, 1],
      [1, 0],
    ]);
    expect(await a.io.serverSideEmitWithAck('double', 21)).toEqual([42]);
  });

  it('report a message that is too large and a listener that throws, and continue', async () => {
    const { a, b } = await twoReplicas();
    const far = await Browser.at(b);
    b.io.on('fail', () => expect.fail('from the listener'));
    a.io.emit('large', 'x'.repeat(2 ** 20));
    a.io.serverSideEmit('fail');
    a.io.emit('small');
    await far.gets('small');
    expect([a.errors, b.errors]).toMatchObject([
      [{ code: 'payload-too-large' }],
      [{ message: 'from the listener' }],
    ]);
  });

  it('keep their namespaces apart, with no further watch', async () => {
    const { a, b } = await twoReplicas({ cleanupEmptyChildNamespaces: true });
    const watch = vi.spyOn(b.db, 'watch');
    b.io.of(/^\/shop-\d$/);
    const [one, two] = [await Browser.at(b, '/shop-1'), await Browser.at(b, '/shop-2')];
    for (const name of ['/', '/shop-1', '/shop-2']) a.io.of(name).emit(name);
    await Promise.all([one.gets('/shop-1'), two.gets('/shop-2')]);
    await untilAcquainted([a, b], '/shop-1');
    one.socket.disconnect();
    await untilAcquainted([a], '/shop-1');
    a.io.of('/shop-2').emit('again');
    await two.gets('/shop-2', 'again');
    expect(watch).not.toHaveBeenCalled();
  });

  it('forget a server that has closed, which ends its watch', async () => {
    const { a, start } = await twoReplicas();
    const c = await start();
    const watch = vi.spyOn(c.db, 'watch');
    await eventually(async () => expect(await a.io.sockets.adapter.serverCount()).toBe(3));
    await eventually(() => expect(watch.mock.calls.at(-1)?.[1]?.after).toBeDefined());
    await c.io.close();
    expect(watch.mock.calls.at(-1)?.[1]?.signal?.aborted).toBe(true);
    await c.db.close();
    await eventually(async () => expect(await a.io.sockets.adapter.serverCount()).toBe(2));
    expect(c.errors).toEqual([]);
  });
});

describe('connection state recovery', () => {
  async function browserInRoom(connectionStateRecovery = {}) {
    const replicas = await twoReplicas({ connectionStateRecovery });
    replicas.a.io.once('connection', (socket) => {
      socket.data = { user: 'ann' };
      void socket.join('room');
      socket.emit('hello');
    });
    const browser = await Browser.at(replicas.a);
    await browser.gets('hello');
    return { ...replicas, browser };
  }

  it('gives a socket its rooms, data and missed events at another server, and back again', async () => {
    const { a, b, browser } = await browserInRoom();
    const { id } = browser.socket;
    await browser.loseConnection(a);
    a.io.to('room').emit('missed', Buffer.from([255]));
    a.io.to('other').emit('other room');
    a.io.except('room').emit('except');
    a.io.volatile.emit('volatile');
    a.io.of('/other').emit('other namespace');
    await a.io.fetchSockets();
    expect(await browser.returnTo(b)).toBe(true);
    expect(await a.io.in('room').fetchSockets()).toMatchObject([{ id, data: { user: 'ann' } }]);
    await browser.loseConnection(b);
    b.io.emit('missed too');
    await b.io.fetchSockets();
    expect(await browser.returnTo(a)).toBe(true);
    await browser.gets('hello', 'missed', 'missed too');
    expect(browser.events[1]).toEqual(['missed', Buffer.from([255]), expect.any(String)]);
  });

  it('repeats no event that a socket has got before the topic had it', async () => {
    const { a, b, browser } = await browserInRoom();
    const release = holdWrites(a.db);
    a.io.emit('early');
    b.io.emit('far');
    await browser.gets('hello', 'early', 'far');
    await browser.loseConnection(a);
    a.io.emit('missed');
    release();
    await a.io.fetchSockets();
    expect(await browser.returnTo(b)).toBe(true);
    await browser.gets('hello', 'early', 'far', 'missed');
  });

  it('loses no event that arrives right after the return of the socket', async () => {
    const { a, b, browser } = await browserInRoom();
    await browser.loseConnection(a);
    await a.io.fetchSockets();
    const releases = [holdWrites(b.db), holdWrites(a.db)];
    const restore = vi.spyOn(b.io.sockets.adapter, 'restoreSession');
    const isRecovered = browser.returnTo(b);
    await eventually(() => expect(restore).toHaveBeenCalled());
    const names = Array.from({ length: 50 }, (_, i) => `${i}`);
    for (const name of names) a.io.emit(name);
    for (const release of releases) release();
    expect(await isRecovered).toBe(true);
    await browser.gets('hello', ...names);
  });

  it('loses and repeats no event while both servers emit', async () => {
    const { a, b, browser } = await browserInRoom();
    let count = 0;
    const timer = setInterval(() => [a, b].forEach(({ io }, i) => io.emit(`${i}`, count++)));
    onTestFinished(() => clearInterval(timer));
    for (const [from, to] of [
      [a, b],
      [b, b],
      [b, a],
      [a, b],
    ] as const) {
      await browser.loseConnection(from);
      await from.io.fetchSockets();
      expect(await browser.returnTo(to)).toBe(true);
    }
    clearInterval(timer);
    await eventually(() => expect(browser.events.length).toBe(count + 1));
    for (const i of [0, 1]) {
      const numbers = browser.events.filter(([name]) => name === `${i}`).map(([, n]) => n);
      expect(numbers).toEqual(Array.from({ length: count / 2 }, (_, n) => 2 * n + i));
    }
  });

  it('fails at a server that has started later, and uses a session only once', async () => {
    const { a, b, browser, start } = await browserInRoom();
    const { _pid: pid, _lastOffset: offset } = browser.socket as unknown as Record<string, string>;
    await browser.loseConnection(a);
    await a.io.fetchSockets();
    const c = await start();
    await untilAcquainted([a, b, c]);
    expect(await browser.returnTo(c)).toBe(false);
    await expect(b.io.sockets.adapter.restoreSession(pid!, offset!)).rejects.toThrow('not kept');
  });

  it('fails after maxDisconnectionDuration', async () => {
    const { a, b, browser } = await browserInRoom({ maxDisconnectionDuration: 0 });
    await browser.loseConnection(a);
    await a.io.fetchSockets();
    expect(await browser.returnTo(b)).toBe(false);
  });

  it('fails at both servers after an event that could not be stored, which ends the far connections', async () => {
    const { a, b, browser } = await browserInRoom();
    const far = await Browser.at(b);
    await browser.loseConnection(a);
    await a.io.fetchSockets();
    vi.spyOn(a.db, 'txn').mockRejectedValueOnce(new Error('full'));
    a.io.emit('lost');
    await eventually(() => expect(a.errors).toHaveLength(1));
    a.io.emit('stored');
    await eventually(() => expect(far.socket.connected).toBe(false));
    expect([await browser.returnTo(a), await far.returnTo(b)]).toEqual([false, false]);
  });

  it('fails after an event that was too large to be stored', async () => {
    const { a, browser } = await browserInRoom();
    await browser.loseConnection(a);
    a.io.emit('large', 'x'.repeat(2 ** 20));
    expect(await browser.returnTo(a)).toBe(false);
  });

  it('fails after a server has missed messages, which ends its connections', async () => {
    const { a, b, browser } = await browserInRoom();
    await a.db.increment('topics/socket.io/v1/count');
    await eventually(() => expect(browser.socket.connected).toBe(false));
    await a.io.fetchSockets();
    expect(await browser.returnTo(b)).toBe(false);
    expect(a.errors).toMatchObject([{ message: expect.stringContaining('missed') as unknown }]);
  });
});

it('servers serve their own sockets while the cluster is down, even from their start, and all sockets afterwards', async () => {
  await using cluster = await Cluster.start(HostedNode, 1);
  const node = cluster.nodes[0]!;
  const start = () => {
    // Only the outage may reach this limit, also on a busy machine.
    const db = connect(node.url, { timeoutMs: 5000 });
    onTestFinished(() => db.close());
    return startReplica(
      db,
      { connectionStateRecovery: {} },
      { heartbeatInterval: 200, heartbeatTimeout: 60_000 },
    );
  };
  const a = await start();
  const near = await Browser.at(a);
  await node.stop();
  const b = await start();
  const far = await Browser.at(b);
  await eventually(() => expect(a.errors.length * b.errors.length).toBeGreaterThan(0));
  a.io.emit('during');
  await near.gets('during');
  await node.start();
  await untilAcquainted([a, b]);
  a.io.emit('after');
  await eventually(() => expect(far.names.at(-1)).toBe('after'));
  await Promise.all([a.io.close(), b.io.close()]);
});

it('createAdapter names what is wrong with its arguments', () => {
  expect(() => createAdapter(newClient(), { key: 'a' } as object)).toThrow('topic');
  expect(() => createAdapter(newClient(), { topic: 'a/b' })).toThrow('without a slash');
  expect(() => createAdapter('localhost' as never)).toThrow('must be a client');
});
