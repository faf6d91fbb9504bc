import { randomBytes } from 'node:crypto';
import type { Client } from '@quorate/client';
import { eventually, until } from '@quorate/test-kit';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import type { Server, ServerOptions } from 'socket.io';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createAdapter, createEmitter } from './index.js';
import { Browser, holdWrites, type Replica, startReplica, untilAllJoined } from './test/servers.js';

const newClient = oneNode();
const countKey = 'topics/socket.io/v1/count';
const tooLarge = 'x'.repeat(32 * 2 ** 20);

async function twoReplicas(options?: Partial<ServerOptions>) {
  const db = newClient();
  const start = () => startReplica(db.withPrefix('app/'), options);
  const [a, b] = [await start(), await start()];
  await untilAllJoined([a, b]);
  return { a, b, start };
}

/** Makes the client's next message fail with an unknown outcome. */
function failNextWrite(
  db: Client,
  instead: (write: () => Promise<unknown>) => Promise<unknown>,
): void {
  const keepOpen = db.keepOpen.bind(db);
  vi.spyOn(db, 'keepOpen').mockImplementationOnce(async (task) => {
    await instead(() => keepOpen(task));
    throw new Error('no answer');
  });
}

describe('two servers', () => {
  it('share their rooms, and keep the order of calls', async () => {
    const { a, b } = await twoReplicas();
    const [near, far, outside] = [await Browser.at(a), await Browser.at(b), await Browser.at(b)];
    a.io.except(outside.socket.id!).socketsJoin('room');
    a.io.to('room').emit('inside');
    a.io.local.emit('local');
    a.io.socketsLeave('room');
    a.io.to('room').emit('to an empty room');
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

  it.each<[string, (local: Server['local']) => unknown, object]>([
    ['emit', (local) => local.emit('local'), { names: ['local'] }],
    [
      'emit with acknowledgements',
      (local) => local.timeout(1).emit('local', vi.fn()),
      { names: ['local'] },
    ],
    ['socketsJoin', (local) => local.socketsJoin('new'), { rooms: ['old', 'new'] }],
    ['socketsLeave', (local) => local.socketsLeave('old'), { rooms: [] }],
    ['disconnectSockets', (local) => local.disconnectSockets(), { connected: false, rooms: [] }],
    [
      'fetchSockets',
      async (local) => (await local.fetchSockets()).forEach((one) => one.join('new')),
      { rooms: ['old', 'new'] },
    ],
  ])('limit io.local.%s to the sockets of the local server', async (_, call, change) => {
    const { a, b } = await twoReplicas();
    const [near, far] = [await Browser.at(a), await Browser.at(b)];
    for (const { io } of [a, b]) io.sockets.sockets.forEach((socket) => void socket.join('old'));
    const stateOf = ({ io }: Replica, { socket, names }: Browser) => ({
      connected: socket.connected,
      names,
      rooms: [...io.sockets.adapter.rooms.keys()].filter((room) => room !== socket.id),
    });
    const unchanged = { connected: true, names: [], rooms: ['old'] };

    await call(a.io.local);
    await eventually(() => expect(stateOf(a, near)).toEqual({ ...unchanged, ...change }));
    // Messages keep their order, so the far server has then handled all that the call has published.
    a.io.to(far.socket.id!).emit('last');
    await until(
      'the far socket has its event',
      () => far.names.includes('last') || !far.socket.connected,
    );
    expect(stateOf(b, far)).toEqual({ ...unchanged, names: ['last'] });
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

  it('report a listener that throws and an event that is too large, which closes only its own sockets', async () => {
    const { a, b } = await twoReplicas();
    const [far, addressed] = [await Browser.at(b), await Browser.at(b)];
    b.io.on('fail', () => expect.fail('from the listener'));
    a.io.to(addressed.socket.id!).emit('large', tooLarge);
    a.io.serverSideEmit('fail');
    a.io.emit('small');
    await far.gets('small');
    await eventually(() => expect(addressed.socket.connected).toBe(false));
    expect([a.errors, b.errors]).toMatchObject([
      [{ code: 'payload-too-large' }],
      [{ message: 'from the listener' }],
    ]);
  });

  it('continue after onError has thrown', async () => {
    const { a } = await twoReplicas();
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
    onTestFinished(() => warn.mockRestore());
    const c = await startReplica(a.db, {}, { onError: () => expect.fail('from onError') });
    c.io.on('fail', () => expect.fail('from the listener'));
    const far = await Browser.at(c);
    await c.io.fetchSockets();
    a.io.serverSideEmit('fail');
    a.io.emit('next');
    await far.gets('next');
    expect(warn).toHaveBeenCalledOnce();
  });

  it('exchange events and answers above 1 MiB, in order', async () => {
    const { a, b } = await twoReplicas();
    const bytes = randomBytes(2 ** 20);
    b.io.on('connection', (socket) => (socket.data = bytes));
    const far = await Browser.at(b);
    a.io.emit('large', bytes);
    a.io.emit('small');
    await far.gets('large', 'small');
    expect(bytes.equals(far.events[0]![1] as Buffer)).toBe(true);
    const [fetched] = await a.io.timeout(60_000).fetchSockets();
    expect(bytes.equals(fetched!.data as Buffer)).toBe(true);
  });

  it('ask all servers at once after the start and in a new namespace, also those without it', async () => {
    const { b, start } = await twoReplicas();
    b.io.of('/shop').on('name', (answer: (name: string) => void) => answer('b'));
    (await Browser.at(b, '/shop')).socket.on('ask', (answer: (n: number) => void) => answer(1));
    const shop = (await start()).io.of('/shop');
    const calls = [
      shop.fetchSockets(),
      shop.serverSideEmitWithAck('name'),
      shop.timeout(30_000).emitWithAck('ask'),
    ];
    expect(await Promise.all(calls)).toMatchObject([[{}], ['b'], [1]]);
  });

  it('send nothing for idle namespaces', async () => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    onTestFinished(() => void vi.useRealTimers());
    const { a, b } = await twoReplicas();
    await a.io.fetchSockets();
    const before = Number(await a.db.get(countKey));
    for (let i = 0; i < 300; i++) for (const { io } of [a, b]) io.of(`/${i}`);
    vi.advanceTimersByTime(20_000);
    await a.io.fetchSockets();
    expect(Number(await a.db.get(countKey))).toBe(before + 1);
  });

  it('obey an emitter, which does not count as a server', async () => {
    const { a, b } = await twoReplicas();
    const shop = b.io.of('/shop');
    const heard = new Promise((resolve) => shop.on('note', resolve));
    const [inside, outside] = [await Browser.at(b, '/shop'), await Browser.at(b, '/shop')];
    const emitter = createEmitter(a.db).of('shop');
    await emitter.except(outside.socket.id!).socketsJoin('room');
    await emitter.to('room').emit('inside', Buffer.from([1]));
    await emitter.socketsLeave(['room']);
    await emitter.in('room').emit('to an empty room');
    await emitter.serverSideEmit('note', 7);
    await emitter.disconnectSockets();
    await eventually(() => expect(inside.socket.connected || outside.socket.connected).toBe(false));
    expect([inside.events, outside.events]).toEqual([[['inside', Buffer.from([1])]], []]);
    expect([await heard, await shop.adapter.serverCount()]).toEqual([7, 2]);
    await expect(emitter.emit('disconnect')).rejects.toThrow('name of an event');
    await expect(emitter.emit('ask', () => 1)).rejects.toThrow('no acknowledgements');
  });

  it('keep their namespaces apart, with no further watch', async () => {
    const { a, b } = await twoReplicas({ cleanupEmptyChildNamespaces: true });
    const watch = vi.spyOn(b.db, 'watch');
    b.io.of(/^\/shop-\d$/);
    const [one, two] = [await Browser.at(b, '/shop-1'), await Browser.at(b, '/shop-2')];
    for (const name of ['/', '/shop-1', '/shop-2']) a.io.of(name).emit(name);
    await Promise.all([one.gets('/shop-1'), two.gets('/shop-2')]);
    one.socket.disconnect();
    await eventually(() => expect(b.io._nsps.has('/shop-1')).toBe(false));
    a.io.of('/shop-2').emit('again');
    await two.gets('/shop-2', 'again');
    expect(watch).not.toHaveBeenCalled();
  });

  it('forget a server that has closed, which ends its watches', async () => {
    const { a, start } = await twoReplicas();
    const c = await start();
    const watch = vi.spyOn(c.db, 'watch');
    await eventually(async () => expect(await a.io.sockets.adapter.serverCount()).toBe(3));
    await eventually(() =>
      expect(watch.mock.calls.some(([, options]) => options?.after !== undefined)).toBe(true),
    );
    await c.io.close();
    expect(watch.mock.calls.every(([, options]) => options?.signal?.aborted === true)).toBe(true);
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

  it('works at a server that has started later, and uses a session only once', async () => {
    const { a, b, browser, start } = await browserInRoom();
    const { _pid: pid, _lastOffset: offset } = browser.socket as unknown as Record<string, string>;
    a.io.serverSideEmit('past');
    await a.io.close();
    await eventually(() => expect(browser.socket.connected).toBe(false));
    await createEmitter(b.db).to('room').emit('missed');
    const c = await start();
    c.io.on('past', () => expect.fail('A message from before the start was handled.'));
    expect(await browser.returnTo(c)).toBe(true);
    await browser.gets('hello', 'missed');
    await expect(b.io.sockets.adapter.restoreSession(pid!, offset!)).rejects.toThrow('not kept');
    expect(c.errors).toEqual([]);
  });

  it('works at a new server after the last event of the socket has expired', async () => {
    const { a, browser, start } = await browserInRoom();
    await a.io.fetchSockets();
    await a.db.removePrefix('topics/socket.io/v1/messages/');
    await browser.loseConnection(a);
    a.io.emit('missed');
    await a.io.fetchSockets();
    expect(await browser.returnTo(await start())).toBe(true);
    await browser.gets('hello', 'missed');
  });

  it('fails at a new server if a missed event has expired before older messages', async () => {
    const { a, browser, start } = await browserInRoom();
    await browser.loseConnection(a);
    await a.io.fetchSockets();
    const kept = () => a.db.count('topics/socket.io/v1/messages/');
    const before = await kept();
    await createEmitter(a.db, { keepMs: 1 }).emit('missed');
    await eventually(async () => expect(await kept()).toBe(before));
    expect(await browser.returnTo(await start())).toBe(false);
  });

  it('loses no event while middleware runs', async () => {
    const { a, b, browser } = await browserInRoom({ skipMiddlewares: false });
    await browser.loseConnection(a);
    await a.io.fetchSockets();
    b.io.use((_, next) => {
      a.io.emit('meanwhile');
      void a.io.fetchSockets().then(() => next());
    });
    expect(await browser.returnTo(b)).toBe(true);
    await browser.gets('hello', 'meanwhile');
  });

  it('fails after maxDisconnectionDuration', async () => {
    const { a, b, browser } = await browserInRoom({ maxDisconnectionDuration: 0 });
    await browser.loseConnection(a);
    await a.io.fetchSockets();
    expect(await browser.returnTo(b)).toBe(false);
  });

  it.each(['stored', 'not stored'])(
    'sends an event once whose outcome was unknown, and which was %s',
    async (fate) => {
      const { a, b, browser } = await browserInRoom();
      const far = await Browser.at(b);
      await browser.loseConnection(a);
      await a.io.fetchSockets();
      failNextWrite(a.db, async (write) => fate === 'stored' && write());
      a.io.emit('first');
      await eventually(() => expect(a.errors).toHaveLength(1));
      a.io.emit('second');
      await far.gets('first', 'second');
      expect(await browser.returnTo(b)).toBe(true);
      await browser.gets('hello', 'first', 'second');
    },
  );

  it('gives an event up if it may have expired unread, and closes its sockets', async () => {
    const { a, start } = await browserInRoom();
    await a.io.fetchSockets();
    let fail!: (value: null) => void;
    failNextWrite(a.db, () => new Promise((resolve) => (fail = resolve)));
    a.io.to('room').emit('doubtful');
    await a.db.increment(countKey);
    const c = await start();
    const [addressed, other] = [await Browser.at(c), await Browser.at(c)];
    c.io.local.in(addressed.socket.id!).socketsJoin('room');
    await c.io.sockets.adapter.serverCount();
    fail(null);
    a.io.emit('next');
    await other.gets('next');
    await eventually(() => expect(addressed.socket.connected).toBe(false));
    expect(addressed.names).toEqual([]);
  });

  it('fails for all sockets when even the notices of lost events are too many', async () => {
    const { a, b, browser } = await browserInRoom();
    const far = await Browser.at(b);
    await browser.loseConnection(a);
    const room = 'x'.repeat(90_000);
    for (let i = 0; i < 300; i++) a.io.to(room).emit('lost');
    await eventually(() => expect(far.socket.connected).toBe(false));
    expect(await browser.returnTo(b)).toBe(false);
  });

  it('fails only for the sockets of events that found too many others waiting', async () => {
    const { a, b, browser } = await browserInRoom();
    const [far, addressed] = [await Browser.at(b), await Browser.at(b)];
    b.io.emit('first');
    await Promise.all([browser.gets('hello', 'first'), addressed.gets('first')]);
    await browser.loseConnection(a);
    for (let i = 0; i < 1700; i++) a.io.to(`${i}`).emit('page', 'x'.repeat(20_000));
    a.io.to(addressed.socket.id!).emit('lost');
    await eventually(() => expect(addressed.socket.connected).toBe(false));
    a.io.emit('last');
    await far.gets('first', 'last');
    expect([await browser.returnTo(b), await addressed.returnTo(b)]).toEqual([true, false]);
    expect([a.errors, b.errors]).toMatchObject([[{ code: 'overloaded' }], []]);
  });

  it.each(['socketsJoin', 'socketsLeave', 'disconnectSockets'] as const)(
    'fails after a missed %s',
    async (method) => {
      const { a, b, browser } = await browserInRoom();
      await browser.loseConnection(a);
      if (method === 'disconnectSockets') b.io.disconnectSockets();
      else b.io[method]('room');
      await a.io.fetchSockets();
      expect(await browser.returnTo(b)).toBe(false);
    },
  );

  it('fails after an event that was too large to be stored', async () => {
    const { a, browser } = await browserInRoom();
    await browser.loseConnection(a);
    a.io.emit('large', tooLarge);
    expect(await browser.returnTo(a)).toBe(false);
  });

  it('fails after a server has missed messages, which ends its connections', async () => {
    const { a, b, browser } = await browserInRoom();
    await a.db.increment(countKey);
    await eventually(() => expect(browser.socket.connected).toBe(false));
    await a.io.fetchSockets();
    expect(await browser.returnTo(b)).toBe(false);
    expect(a.errors).toMatchObject([{ message: expect.stringContaining('missed') as unknown }]);
  });
});

it('createAdapter names what is wrong with its arguments', () => {
  expect(() => createAdapter(newClient(), { key: 'a' } as object)).toThrow('topic');
  expect(() => createAdapter(newClient(), { topic: 'a/b' })).toThrow('without a slash');
  expect(() => createAdapter('localhost' as never)).toThrow('must be a client');
});
