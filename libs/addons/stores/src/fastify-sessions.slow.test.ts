import { promisify } from 'node:util';
import cookie from '@fastify/cookie';
import session, { type FastifySessionOptions } from '@fastify/session';
import type { Client } from '@quorate/client';
import { withoutOrder } from '@quorate/client/internals';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { hourMs, hoursOf } from '@quorate/test-kit/hours';
import expressSession from 'express-session';
import fastify, { type FastifyRequest } from 'fastify';
import { expect, it, onTestFinished, vi } from 'vitest';
import { sessionStore } from './index.js';

declare module 'fastify' {
  interface Session {
    visits?: number;
    id?: string;
  }
}

type Handler = (request: FastifyRequest) => unknown;

const newClient = oneNode();
const visit: Handler = (request) => (request.session.visits = (request.session.visits ?? 0) + 1);
const visits: Handler = (request) => request.session.visits ?? 0;
const logOut: Handler = (request) => request.session.destroy();
const regenerate: Handler = (request) => request.session.regenerate();

/** Starts a replica. The result sends a request, and returns the handler's result with the cookie that the browser has afterwards. */
async function replica(db: Client, options: Partial<FastifySessionOptions> = {}) {
  const app = fastify();
  const handlers: Handler[] = [];
  onTestFinished(() => app.close());
  await app.register(cookie);
  await app.register(session, {
    secret: 's'.repeat(32),
    saveUninitialized: false,
    cookie: { secure: false, maxAge: 2 * hourMs },
    store: sessionStore(db, session),
    ...options,
  });
  app.get('/*', async (request) => ({
    result: await handlers[Number(request.url.slice(1))]!(request),
  }));
  return async (handler: Handler, sessionId = '') => {
    const url = `/${handlers.push(handler) - 1}`;
    const answer = await app.inject({ url, cookies: { sessionId } });
    expect(answer.statusCode, answer.body).toBe(200);
    const { result } = answer.json<{ result?: unknown }>();
    return { result, cookie: answer.cookies[0]?.value ?? sessionId };
  };
}

async function onlySession(db: Client) {
  expect(await db.count('sessions/')).toBe(1);
  return (await db.list('sessions/').next()).value!;
}

/** Only the wall clock moves, so the TTLs pause as in an outage. */
function advanceClock(ms: number): void {
  vi.setSystemTime(Date.now() + ms);
  onTestFinished(() => void vi.useRealTimers());
}

it('stores each change of a session, and shows it to another replica', async () => {
  const db = newClient();
  const [one, other] = [await replica(db), await replica(db)];
  const { cookie } = await one(visit);
  expect(await other(visit, cookie)).toEqual({ result: 2, cookie });
  expect(await one(visit, cookie)).toEqual({ result: 3, cookie });
});

it('after regenerate, only the new cookie finds the session', async () => {
  const db = newClient();
  const send = await replica(db);
  const old = await send(visit);
  const { cookie } = await send(async (request) => {
    await request.session.regenerate(['visits']);
    visit(request);
  }, old.cookie);
  expect((await send(visits, old.cookie)).result).toBe(0);
  expect((await send(visits, cookie)).result).toBe(2);
  expect(await db.count()).toBe(1);
});

it('destroy removes the session', async () => {
  const db = newClient();
  const send = await replica(db);
  const { cookie } = await send(visit);
  await send(logOut, cookie);
  expect([(await send(visits, cookie)).result, await db.count()]).toEqual([0, 0]);
});

it.each([
  [true, 2],
  [false, 1],
])('with rolling: %s, a read in the last hour leaves %i hours', async (rolling, hours) => {
  const db = newClient();
  const send = await replica(db, { rolling });
  const { cookie } = await send(visit);
  await db.touch((await onlySession(db)).key, { ttlMs: hourMs });
  expect(await send(visits, cookie)).toEqual({ result: 1, cookie });
  expect(hoursOf((await onlySession(db)).ttlMs!)).toBe(hours);
});

it('renews and ends a session in a full prefix', async () => {
  const db = newClient();
  const send = await replica(db);
  const { cookie } = await send(visit);
  await db.setLimit('sessions/', 0);
  expect(await send(visits, cookie)).toEqual({ result: 1, cookie });
  await send(logOut, cookie);
  expect(await db.count()).toBe(0);
});

it('never moves a fixed expiry', async () => {
  const [db, expires] = [newClient(), new Date(Date.now() + hourMs)];
  const send = await replica(db, { cookie: { secure: false, expires } });
  const { cookie } = await send(visit);
  // The TTL of a key can be a little longer than the time until its expiry.
  await db.touch((await onlySession(db)).key, { ttlMs: hourMs + 500 });
  const { result } = await send((request) => request.session.cookie.expires, cookie);
  expect(result).toBe(expires.toISOString());
});

it.each([true, false])(
  'with rolling: %s, a login that has expired during an outage ends for all concurrent requests',
  async (rolling) => {
    const send = await replica(newClient(), { rolling });
    const { cookie } = await send(visit);
    advanceClock(48 * hourMs);
    const answers = await Promise.all(Array.from({ length: 8 }, () => send(visits, cookie)));
    expect(answers.map(({ result }) => result)).toEqual(Array.from({ length: 8 }, () => 0));
  },
);

it('without maxAge, a login lasts a day from its last request, also in an outage', async () => {
  const send = await replica(newClient(), { cookie: { secure: false } });
  const { cookie } = await send(visit);
  const found = [];
  for (const hours of [23, 23, 25]) {
    advanceClock(hours * hourMs);
    found.push((await send(visits, cookie)).result);
  }
  expect(found).toEqual([1, 1, 0]);
});

it('renews a stored session without a deadline in a full prefix', async () => {
  const db = newClient();
  const send = await replica(db, { cookie: { secure: false } });
  const { cookie } = await send(visit);
  const { key, value } = await onlySession(db);
  await db.set(key, value.replace(/,"endsAt":\d+/, ''), { ttlMs: hourMs });
  await db.setLimit('sessions/', 0);
  expect(await send(visits, cookie)).toEqual({ result: 1, cookie });
  expect(hoursOf((await onlySession(db)).ttlMs!)).toBe(24);
});

it("an active user stays logged in beyond the cookie's first expiry", async () => {
  const send = await replica(newClient());
  const { cookie } = await send(visit);
  for (let hours = 0; hours < 5; hours++) {
    advanceClock(hourMs);
    expect(await send(visits, cookie)).toEqual({ result: 1, cookie });
  }
});

it('a session without the metadata of version 11.2 is renewed, and ends with its cookie', async () => {
  const db = newClient();
  const send = await replica(db);
  const { cookie } = await send(visit);
  const stored = await onlySession(db);
  const older = { ...(stored.json() as object), __fastifySessionMetadata: undefined };
  await db.setJson(stored.key, older, { ttlMs: hourMs });
  for (let n = 0; n < 2; n++) {
    advanceClock(1.5 * hourMs);
    expect((await send(visits, cookie)).result).toBe(1);
  }
  await db.setJson(stored.key, older, { ttlMs: hourMs });
  expect((await send(visits, cookie)).result).toBe(0);
});

it('Express renews a shared login for Fastify too, and ends it at the same time', async () => {
  const db = newClient();
  const [send, express] = [await replica(db), sessionStore(db, expressSession)];
  const { cookie } = await send(visit);
  const id = (await onlySession(db)).key.slice('sessions/'.length);
  advanceClock(1.5 * hourMs);
  const loaded = await promisify(express.load.bind(express))(id);
  expect(loaded).toMatchObject({ visits: 1 });
  (loaded as expressSession.Session).touch();
  await new Promise<void>((resolve) => express.touch(id, loaded!, resolve));
  advanceClock(1.5 * hourMs);
  expect((await send(visits, cookie)).result).toBe(1);
  advanceClock(3 * hourMs);
  expect(await promisify(express.get.bind(express))(id)).toBeNull();
});

it('ends a session whose cookie a request lets expire', async () => {
  const db = newClient();
  const send = await replica(db);
  const { cookie } = await send(visit);
  await send((request) => request.session.options({ maxAge: -hourMs }), cookie);
  expect(await db.count()).toBe(0);
});

it.each([
  ['a logout', logOut],
  ['regenerate', regenerate],
])('a request that began before %s does not bring the old session back', async (_, end) => {
  const db = newClient();
  const [one, other] = [await replica(db), await replica(db)];
  const { cookie } = await one(visit);
  const slow = await one(async (request) => {
    await other(end, cookie);
    return visit(request);
  }, cookie);
  expect(slow).toEqual({ result: 2, cookie: '' });
  expect((await one(visits, cookie)).result).toBe(0);
});

it('a logout between the read and the write of a save is not undone', async () => {
  const db = newClient();
  const send = await replica(db);
  const { cookie } = await send(visit);
  const prototype = Object.getPrototypeOf(db) as Client;
  const spy = vi.spyOn(prototype, 'setJson').mockImplementationOnce(async function (
    this: Client,
    ...write
  ) {
    // This stands for the logout at another replica, whose client does not wait for this save.
    await this.remove(write[0], withoutOrder({}));
    return this.setJson(...write);
  });
  onTestFinished(() => spy.mockRestore());
  expect(await send(visit, cookie)).toEqual({ result: 2, cookie: '' });
  expect([spy.mock.calls.length > 0, await db.count()]).toEqual([true, 0]);
});

it.each<[string, Handler, number]>([
  ['only reads', visits, 2],
  ['saves without a change', (request) => request.session.save(), 2],
  ['changes only the cookie', (request) => request.session.options({ maxAge: 5 * hourMs }), 5],
])('a request that %s keeps the data of a concurrent request', async (_, handler, hours) => {
  const db = newClient();
  const [one, other] = [await replica(db), await replica(db)];
  const { cookie } = await one(visit);
  await one(async (request) => {
    await other(visit, cookie);
    await handler(request);
  }, cookie);
  const stored = await onlySession(db);
  expect([stored.json(), hoursOf(stored.ttlMs!)]).toMatchObject([{ visits: 2 }, hours]);
});

/** Runs the work between the read and the write of the next save. */
function duringNextSave(db: Client, work: () => Promise<unknown>): void {
  const prototype = Object.getPrototypeOf(db) as Client;
  const reads = vi.spyOn(prototype, 'getEntry');
  onTestFinished(() => reads.mockRestore());
  reads.mockImplementationOnce(async function (this: Client, ...read) {
    const entry = await this.getEntry(...read);
    await work();
    return entry;
  });
}

it('a renewal is dropped without a retry if another request writes first', async () => {
  const db = newClient();
  const [one, other] = [await replica(db), await replica(db)];
  const { cookie } = await one(visit);
  await one(() => duringNextSave(db, () => other(visit, cookie)), cookie);
  const stored = await onlySession(db);
  expect([stored.json(), stored.version]).toMatchObject([{ visits: 2 }, 2]);
});

it.each([
  ['maxAge', { maxAge: 2 * hourMs }, { maxAge: 5 * hourMs }],
  [
    'fixed expiry',
    { expires: new Date(Date.now() + 2 * hourMs) },
    { expires: new Date(Date.now() + 5 * hourMs) },
  ],
])('a new %s is stored although a renewal writes first', async (_, before, after) => {
  const db = newClient();
  const options = { cookie: { secure: false, ...before } };
  const [one, other] = [await replica(db, options), await replica(db, options)];
  const { cookie } = await one(visit);
  await one((request) => {
    request.session.options(after);
    duringNextSave(db, () => other(visits, cookie));
  }, cookie);
  expect(hoursOf((await onlySession(db)).ttlMs!)).toBe(5);
});

it.each(['new', 'stored'])(
  'stores a change that is made while a %s session is saved',
  async (kind) => {
    const send = await replica(newClient(), { saveUninitialized: true });
    const first = kind === 'new' ? '' : (await send(visit)).cookie;
    const { cookie } = await send(async (request) => {
      const saving = request.session.save();
      request.session.visits = 7;
      await saving;
    }, first);
    expect((await send(visits, cookie)).result).toBe(7);
  },
);

it('regenerate drops the data, also if the request changes nothing afterwards', async () => {
  const send = await replica(newClient());
  const { cookie } = await send(regenerate, (await send(visit)).cookie);
  expect((await send(visits, cookie)).result).toBe(0);
});

it('simultaneous requests of a browser all keep its cookie', async () => {
  const db = newClient();
  const send = await replica(db);
  const { cookie } = await send(visit);
  const answers = await Promise.all(Array.from({ length: 30 }, () => send(visit, cookie)));
  expect(new Set(answers.map((answer) => answer.cookie))).toEqual(new Set([cookie]));
});

it("keeps an application's field id in a session whose id is stored as a hash", async () => {
  const send = await replica(newClient(), { idGenerator: () => 'x'.repeat(200) });
  const { cookie } = await send((request) => (request.session.id = 'ann'));
  expect((await send((request) => request.session.id, cookie)).result).toBe('ann');
  expect((await send((request) => request.session.id, cookie)).result).toBe('ann');
});
