import { Client, QuorateError } from '@quorate/client';
import { embed } from '@quorate/embed';
import { eventually } from '@quorate/test-kit';
import { all } from '@quorate/test-kit/promises';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createEmitter } from './index.js';
import { Browser, startReplica, untilAllJoined } from './test/servers.js';

const roomBytes = 2 * 1024 * 1024;
const messages = 'topics/socket.io/v1/messages/';
const recovery = { connectionStateRecovery: { maxDisconnectionDuration: 3_600_000 } };

describe.each(['store', 'prefix'])('in a small %s', (room) => {
  async function setUp() {
    const quota = room === 'store' ? roomBytes : 16 * roomBytes;
    const node = await embed({ inMemory: true, variables: { QUORATE_QUOTA: String(quota) } });
    onTestFinished(() => node.close());
    if (room === 'prefix') await eventually(() => node.db.setLimit('app/', roomBytes));
    const db = node.db.withPrefix('app/');
    const start = () => startReplica(node.db.withPrefix('app/'), recovery);
    const shareOf = async (prefix: string) => (await db.usage(prefix)).usedBytes / roomBytes;
    const store = (key: string, share: number) => db.set(key, 'x'.repeat(share * roomBytes));
    /** Emits this share of the room, in events of a hundredth each. */
    const emit = async (share: number) => {
      for (let i = 0; i < 100 * share; i++) {
        await createEmitter(db)
          .to('empty room')
          .emit('news', 'x'.repeat(roomBytes / 100));
      }
    };
    /** Leaves room for no further key. */
    const fill = async () => {
      for (let size = roomBytes / 2, i = 0; size >= 1;) {
        await db.set(`ballast/${i++}`, 'x'.repeat(size)).catch(() => (size /= 2));
      }
    };
    return { db, start, shareOf, store, emit, fill };
  }

  it('no message is removed while there is room', async () => {
    const { db, emit } = await setUp();
    await emit(0.6);
    expect(await db.count(messages)).toBe(60);
  });

  it('fast senders leave room for other writes, and all their events arrive', async () => {
    const { start, store, db } = await setUp();
    const [a, b] = [await start(), await start()];
    await untilAllJoined([a, b]);
    let arrived = 0;
    for (const { io } of [a, b]) io.on('news', () => arrived++);
    for (let i = 0; i < 300; i++) {
      for (const { io } of [a, b]) io.serverSideEmit('news', 'x'.repeat(10_000));
    }
    const isDone = () => arrived === 600 || a.errors.length + b.errors.length > 0;
    while (!isDone()) await store('order', 0.05).then(() => db.remove('order'));
    expect([a.errors, b.errors]).toEqual([[], []]);
  });

  it('the messages of an emitter give way, also without a server', async () => {
    const { emit, shareOf } = await setUp();
    await emit(1.5);
    expect(await shareOf(messages)).toBeCloseTo(0.65, 1);
  });

  it('the oldest messages of an idle server give way to other keys, down to a twentieth', async () => {
    const { db, start, emit, store, shareOf } = await setUp();
    await start();
    await emit(0.4);
    await createEmitter(db).emit('newest');
    await store('first', 0.45);
    await eventually(async () => expect(await shareOf(messages)).toBeLessThan(0.22));
    expect(await shareOf(messages)).toBeGreaterThan(0.1);
    await store('second', 0.3);
    await eventually(async () => expect(await shareOf(messages)).toBeLessThanOrEqual(0.05));
    expect(await shareOf(messages)).toBeGreaterThan(0.035);
    expect(JSON.stringify(await all(db.list(messages)))).toContain('newest');
  });

  it('an event that needs over a third of the room does not wait until older ones expire', async () => {
    const { start, emit } = await setUp();
    const [a, b] = [await start(), await start()];
    const far = await Browser.at(b);
    await emit(0.6);
    a.io.emit('large', 'x'.repeat(0.45 * roomBytes));
    await far.gets('large');
  });

  it('a browser learns at a new server that an event for it has given way', async () => {
    const { start, emit } = await setUp();
    const a = await start();
    const browser = await Browser.at(a);
    await a.io.fetchSockets();
    a.io.emit('seen');
    await browser.gets('seen');
    const { id = '' } = browser.socket;
    // The server has not noticed that this connection is dead, so the session is stored after the event.
    browser.socket.io.engine.off('data');
    a.io.to(id).emit('missed');
    await emit(1);
    await browser.loseConnection(a);
    await a.io.close();
    expect(await browser.returnTo(await start())).toBe(false);
    expect(browser.names).toEqual(['seen']);
  });

  it.each([
    ['no key', 0],
    ['its own key, but no message', 520],
  ])(
    'a server that starts with room for %s is missing from no response, serves its own sockets, and joins the others later',
    async (_, freeBytes) => {
      const { db, start, fill } = await setUp();
      const a = await start();
      const far = await Browser.at(a);
      await a.io.fetchSockets();
      await db.set('spare', 'x'.repeat(freeBytes));
      await fill();
      await db.set('spare', '');
      const b = await start();
      const near = await Browser.at(b);
      near.socket.on('ask', (answer: (n: number) => void) => answer(1));
      b.io.emit('early');
      far.socket.on('ask', (answer: (n: number) => void) => answer(2));
      expect(await b.io.local.timeout(4000).emitWithAck('ask')).toEqual([1]);
      for (const { io } of [a, b]) {
        await expect(io.timeout(100).fetchSockets()).rejects.toThrow('timeout reached');
        await expect(io.timeout(100).emitWithAck('ask')).rejects.toThrow('timed out');
      }
      await db.removePrefix('ballast/');
      await untilAllJoined([a, b]);
      for (const { io } of [a, b]) expect(await io.fetchSockets()).toHaveLength(2);
      await eventually(() => expect(far.names).toContain('early'));
    },
  );

  it('each server that got no key and closes with buffered events makes all others close their connections', async () => {
    const { db, start, fill } = await setUp();
    const others = [await start(), await start()];
    await untilAllJoined(others);
    const leases = async () =>
      (await all(db.list('topics/socket.io/v1/servers/'))).map(({ lease }) => lease);
    const before = await leases();
    await fill();
    for (const sender of [await start(), await start()]) {
      const browsers = await Promise.all(others.map((other) => Browser.at(other)));
      sender.io.emit('lost');
      await sender.io.close();
      for (const { socket } of browsers) {
        await eventually(() => expect(socket.connected).toBe(false));
      }
    }
    expect(await leases()).toEqual(before);
  });
});

it('an event that a proxy finds too large closes only the connections that it was meant for', async () => {
  const node = await embed({ inMemory: true });
  onTestFinished(() => node.close());
  const [a, b] = [await startReplica(node.db), await startReplica(node.db)];
  const [far, addressed] = [await Browser.at(b), await Browser.at(b)];
  await untilAllJoined([a, b]);
  const { txn } = Object.getOwnPropertyDescriptors(Client.prototype);
  const proxy = vi.spyOn(Client.prototype, 'txn').mockImplementation(function (
    this: Client,
    ...args
  ) {
    if (JSON.stringify(args[0]).length < 50_000) return txn.value!.apply(this, args);
    return Promise.reject(new QuorateError('payload-too-large', 'A proxy.', { status: 413 }));
  });
  onTestFinished(() => proxy.mockRestore());
  a.io.emit('before');
  a.io.to(addressed.socket.id!).emit('large', 'x'.repeat(60_000));
  a.io.emit('after');
  await far.gets('before', 'after');
  await eventually(() => expect(addressed.socket.connected).toBe(false));
  expect(far.socket.connected).toBe(true);
});
