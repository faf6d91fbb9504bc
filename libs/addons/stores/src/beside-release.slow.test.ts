import { join } from 'node:path';
import { promisify } from 'node:util';
import { releasedCheckout } from '@quorate/test-kit';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { hourMs } from '@quorate/test-kit/hours';
import session from 'express-session';
import { Keyv } from 'keyv';
import { describe, expect, it } from 'vitest';
import * as current from './index.js';

const storesOf = async (commit: string) =>
  (await import(join(await releasedCheckout(commit), 'built/stores.js'))) as typeof current;
const [release04, release05] = [await storesOf('7766f20a'), await storesOf('cc114777')];
const release06 = await storesOf('f7614ea0');
const release07 = await storesOf('cee4e340');
const release08 = await storesOf('7c77d63b');
const release09 = await storesOf('2b31ed1b');
const release010 = await storesOf('bc58a902');
const release011 = await storesOf('75ee1fb6');
const release012 = await storesOf('d4753903');
const newClient = oneNode();

describe.each([
  ['0.4 writes first', release04, current],
  ['0.4 writes second', current, release04],
  ['0.5 writes first', release05, current],
  ['0.5 writes second', current, release05],
  ['0.6 writes first', release06, current],
  ['0.6 writes second', current, release06],
  ['0.7 writes first', release07, current],
  ['0.7 writes second', current, release07],
  ['0.8 writes first', release08, current],
  ['0.8 writes second', current, release08],
  ['0.9 writes first', release09, current],
  ['0.9 writes second', current, release09],
  ['0.10 writes first', release010, current],
  ['0.10 writes second', current, release010],
  ['0.11 writes first', release011, current],
  ['0.11 writes second', current, release011],
  ['0.12 writes first', release012, current],
  ['0.12 writes second', current, release012],
])('replicas of two releases share their keys if %s', (_, first, second) => {
  it.each(['short', 'long'.repeat(100)])('for Keyv, logins and both limiters (%#)', async (key) => {
    const db = newClient();
    await new Keyv(first.keyvStore(db)).set(key, 'tea', hourMs);
    expect(await new Keyv(second.keyvStore(db)).get(key)).toBe('tea');

    const [writer, reader] = [first.sessionStore(db, session), second.sessionStore(db, session)];
    const login = { cookie: new session.Cookie(), user: 'ann' };
    await promisify(writer.set.bind(writer))(key, login);
    const all = await promisify(reader.all.bind(reader))();
    expect(all).toEqual({ [key]: JSON.parse(JSON.stringify(login)) as unknown });

    const hits: number[] = [];
    for (const stores of [first, second]) {
      const throttler = stores.throttlerStorage(db);
      hits.push((await stores.rateLimitStore(db).increment(key)).totalHits);
      hits.push((await throttler.increment(key, hourMs, 5, hourMs, 'default')).totalHits);
    }
    expect(hits).toEqual([1, 1, 2, 2]);
  });
});
