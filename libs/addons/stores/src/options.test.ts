import { connect } from '@quorate/client';
import session from 'express-session';
import { afterAll, describe, expect, it } from 'vitest';
import { keyvStore, rateLimitStore, sessionStore, throttlerStorage } from './index.js';

const db = connect('http://n1', { fetch: () => Promise.reject(new Error('no cluster')) });
afterAll(() => db.close());

describe.each<[string, (options: object) => unknown]>([
  ['keyvStore', (options) => keyvStore(db, options)],
  ['rateLimitStore', (options) => rateLimitStore(db, options)],
  ['sessionStore', (options) => sessionStore(db, session, options)],
  ['throttlerStorage', (options) => throttlerStorage(db, options)],
])('%s', (_, create) => {
  it.each([0, -1, Number.NaN, '1000', null, true])('rejects the timeoutMs %j', (timeoutMs) => {
    expect(() => create({ timeoutMs })).toThrow('number of milliseconds');
  });

  it('rejects an unknown option, and names it', () => {
    expect(() => create({ prefix: 'a/', timeoutMs: 1000, prefx: 'a/' })).toThrow('option prefx');
  });
});

it.each([
  ['keyvStore', keyvStore],
  ['rateLimitStore', rateLimitStore],
  ['sessionStore', (client: never) => sessionStore(client, session)],
  ['throttlerStorage', throttlerStorage],
])('%s says what to pass if it gets no client', (name, create) => {
  expect(() => create({ db } as never)).toThrow(`first argument of ${name} must be a client`);
  expect(() => create(Promise.resolve(db) as never)).toThrow('await it first');
});

it('keyvStore rejects text as its option cache', () => {
  expect(() => keyvStore(db, { cache: 'false' as never })).toThrow('must be true or false');
});
