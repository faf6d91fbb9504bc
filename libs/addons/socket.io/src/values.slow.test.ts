import { EventEmitter } from 'node:events';
import { deserialize, serialize } from 'node:v8';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import type { ServerOptions } from 'socket.io';
import { describe, expect, it } from 'vitest';
import { createEmitter } from './index.js';
import { Browser, startReplica, untilAllJoined } from './test/servers.js';

type Answer = (value: unknown) => void;

const newClient = oneNode();
const value = { roles: new Set(['editor']), since: new Date(0), note: undefined };
const invalid = { code: 'invalid-argument', message: expect.stringContaining("'total'") as string };

/** A parser that keeps more types than JSON does. */
const cloningParser = {
  Encoder: class {
    encode(packet: unknown): Buffer[] {
      return [serialize(packet)];
    }
  },
  Decoder: class extends EventEmitter {
    add(bytes: Buffer): void {
      this.emit('decoded', deserialize(bytes));
    }
    destroy(): void {
      this.removeAllListeners();
    }
  },
};

async function twoReplicas(options: Partial<ServerOptions> = {}) {
  const db = newClient();
  const start = () => startReplica(db, { connectionStateRecovery: {}, ...options });
  const [a, b] = [await start(), await start()];
  await untilAllJoined([a, b]);
  return { a, b };
}

describe.each([
  ['the default parser', {}, { roles: {}, since: value.since.toJSON() }],
  ['a custom parser', { parser: cloningParser }, value],
])('with %s', (_, options, expected) => {
  it('a value reaches a near, a far and a recovered browser in the same form', async () => {
    const { a, b } = await twoReplicas(options);
    const at = (replica: typeof a) => Browser.at(replica, '/', options);
    const [near, far, away] = [await at(a), await at(b), await at(a)];
    a.io.emit('hello');
    await away.gets('hello');
    await away.loseConnection(a);
    a.io.emit('server', value);
    await a.io.fetchSockets();
    await createEmitter(a.db).emit('emitter', value);
    expect(await away.returnTo(b)).toBe(true);
    for (const browser of [near, far, away]) {
      await browser.gets('hello', 'server', 'emitter');
      expect(browser.events.slice(1).map(([, one]) => one)).toStrictEqual([expected, expected]);
      browser.socket.on('echo', (given: unknown, answer: Answer) => answer(given));
    }
    const acks: unknown = await a.io.timeout(60_000).emitWithAck('echo', value);
    expect(acks).toStrictEqual([expected, expected, expected]);
  });

  it('emit throws for a value that cannot be sent, and no browser gets the event', async () => {
    const { a, b } = await twoReplicas(options);
    const browsers = [await Browser.at(a, '/', options), await Browser.at(b, '/', options)];
    expect(() => a.io.emit('lost', 1n)).toThrow('BigInt');
    await expect(a.io.timeout(1).emitWithAck('lost', 1n)).rejects.toThrow('BigInt');
    await expect(createEmitter(a.db).emit('lost', { total: 1n })).rejects.toMatchObject(invalid);
    a.io.emit('next');
    for (const browser of browsers) await browser.gets('next');
  });
});

it('with the default parser, an event may hold whatever one server accepts', async () => {
  const { a, b } = await twoReplicas();
  const far = await Browser.at(b);
  a.io.emit('pending', Promise.resolve());
  await far.gets('pending');
});

async function browserWith(data: unknown) {
  const { a, b } = await twoReplicas();
  a.io.once('connection', (socket) => {
    socket.data = data;
    socket.emit('hello');
  });
  const browser = await Browser.at(a);
  await browser.gets('hello');
  async function move(): Promise<boolean> {
    await browser.loseConnection(a);
    await a.io.fetchSockets();
    return browser.returnTo(b);
  }
  return { a, b, move };
}

it('socket.data keeps its types in fetchSockets and in a recovery', async () => {
  const { b, move } = await browserWith(value);
  const dataAtB = async () => (await b.io.fetchSockets()).map(({ data }) => data as unknown);
  expect(await dataAtB()).toStrictEqual([value]);
  expect([await move(), await dataAtB()]).toStrictEqual([true, [value]]);
});

it('socket.data that cannot be sent fails fetchSockets with the cause', async () => {
  const { b } = await browserWith({ total: () => 1 });
  await expect(b.io.timeout(60_000).fetchSockets()).rejects.toMatchObject(invalid);
});

it('socket.data that cannot be sent fails the recovery, and onError gets the cause', async () => {
  const { a, move } = await browserWith({ total: () => 1 });
  expect([await move(), a.errors]).toMatchObject([false, [invalid]]);
});

it('serverSideEmit keeps types in both directions, or fails with the cause', async () => {
  const { a, b } = await twoReplicas();
  const total = Promise.resolve(1);
  b.io.on('echo', (given: unknown, answer: Answer) => answer(given ?? { total }));
  expect(await a.io.serverSideEmitWithAck('echo', value)).toStrictEqual([value]);
  expect(() => a.io.serverSideEmit('echo', { total })).toThrow("'total'");
  await expect(a.io.serverSideEmitWithAck('echo', { total })).rejects.toMatchObject(invalid);
  await expect(a.io.serverSideEmitWithAck('echo', null)).rejects.toMatchObject(invalid);
});
