import { EventEmitter, once } from 'node:events';
import { promisify } from 'node:util';
import { sessionStore } from '@quorate/client/stores';
import { maxTtlMs } from '@quorate/contract';
import express from 'express';
import session, { type CookieOptions, type SessionData } from 'express-session';
import { expect, it } from 'vitest';
import { listening, oddKeys, oneNode } from './one-node.js';

declare module 'express-session' {
  interface SessionData {
    user?: string;
  }
}

const newClient = oneNode();
const hourMs = 3_600_000;

async function replica(prefix: string, cookie: CookieOptions = {}) {
  const slow = new EventEmitter();
  const store = sessionStore(newClient(), session, { prefix });
  const app = express()
    .use(session({ store, secret: 'test', resave: false, saveUninitialized: false, cookie }))
    .get('/login', (request, response) => {
      request.session.regenerate(() => {
        request.session.user = 'ann';
        response.end();
      });
    })
    .get('/logout', (request, response) => void request.session.destroy(() => response.end()))
    .get('/user', (request, response) => void response.end(request.session.user))
    .get('/rename', (request, response) => void response.end((request.session.user = 'bob')))
    .get('/slow/:does', async (request, response) => {
      const resumed = once(slow, 'resume');
      slow.emit('begun');
      await resumed;
      if (request.params.does === 'change') request.session.user = 'bob';
      response.end();
    });
  const url = await listening(app);
  const get = async (path: string, cookie: string) =>
    (await fetch(url + path, { headers: { cookie } })).text();
  const login = async (cookie = '') => {
    const response = await fetch(`${url}/login`, { headers: { cookie } });
    await response.text();
    return response.headers.getSetCookie()[0]!.split(';')[0]!;
  };
  return { get, login, slow };
}

async function onlyEntry(prefix: string) {
  return (await newClient().list(prefix).next()).value!;
}

it('a login, a change and a logout at one replica hold at another', async () => {
  const [one, other] = [await replica('a/'), await replica('a/')];
  const old = await one.login();
  const cookie = await one.login(old);
  expect([await other.get('/user', old), await other.get('/user', cookie)]).toEqual(['', 'ann']);
  await other.get('/rename', cookie);
  expect(await one.get('/user', cookie)).toBe('bob');
  await other.get('/logout', cookie);
  expect(await one.get('/user', cookie)).toBe('');
});

it.each(['read', 'change'])(
  'a slow request that does a %s does not undo a logout',
  async (does) => {
    const { get, login, slow } = await replica(`${does}/`);
    const cookie = await login();
    const request = get(`/slow/${does}`, cookie);
    await once(slow, 'begun');
    await get('/logout', cookie);
    slow.emit('resume');
    await request;
    expect(await newClient().count(`${does}/`)).toBe(0);
  },
);

it.each([
  [{}, 24 * hourMs],
  [{ maxAge: hourMs }, hourMs],
  [{ maxAge: 10 * maxTtlMs }, maxTtlMs],
])(
  'with the cookie %j, each request sets the TTL to %i ms without a write of the value',
  async (options, ttlMs) => {
    const prefix = `${ttlMs}/`;
    const { get, login } = await replica(prefix, options);
    const cookie = await login();
    await newClient().touch((await onlyEntry(prefix)).key, { ttlMs: ttlMs / 4 });
    await get('/user', cookie);
    const entry = await onlyEntry(prefix);
    expect(entry.version).toBe(1);
    expect(entry.ttlMs).toBeGreaterThan(ttlMs / 2);
    expect(entry.ttlMs).toBeLessThanOrEqual(ttlMs);
  },
);

it('lists, counts and clears sessions with any id, and removes one whose cookie has expired', async () => {
  const store = sessionStore(newClient(), session);
  const set = promisify(store.set.bind(store));
  const length = promisify(store.length.bind(store));
  const data = (maxAge: number): SessionData => ({
    cookie: Object.assign(new session.Cookie(), { maxAge }),
  });
  for (const id of [...oddKeys, 'plain', 'past']) await set(id, data(hourMs));
  await set('past', data(-1));
  expect(await length()).toBe(oddKeys.length + 1);
  expect(await promisify(store.all.bind(store))()).toMatchObject({
    plain: { cookie: { path: '/' } },
  });
  await promisify(store.clear.bind(store))();
  expect(await length()).toBe(0);
});

it('passes an error to the callback, and says what a call without the module lacks', async () => {
  const db = newClient();
  const store = sessionStore(db, session);
  await db.close();
  await expect(promisify(store.get.bind(store))('a')).rejects.toMatchObject({ code: 'closed' });
  expect(() => sessionStore(db, undefined as never)).toThrow('sessionStore(db, session)');
});
