import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { Client } from '../client.js';
import { ClusterCalls } from '../cluster-calls.js';
import { connect, connectNode } from '../connect.js';
import { after, FakeCluster } from '../test/fake-cluster.js';
import { type CallName, knownOptions } from './known-options.js';

const anything = { safeParse: (data: unknown) => ({ success: true, data }) as const };
const work = () => undefined;
const isPlain = (options: unknown): options is object =>
  options instanceof Object && options.constructor === Object;
const fence = { lock: 'a', token: 7 };

/** Each call, with valid arguments before its options. */
const calls: Record<CallName, (db: Client, options: never) => unknown> = {
  connect: (_, options) => connect('http://n1', options),
  connectNode: (_, options) => connectNode('http://n1', options),
  get: (db, options) => db.get('a', options),
  getJson: (db, options) => db.getJson('1', options),
  getBytes: (db, options) => db.getBytes('a', options),
  getEntry: (db, options) => db.getEntry('a', options),
  list: (db, options) => db.list('a', options).next(),
  count: (db, options) => db.count('a', options),
  holder: (db, options) => db.holder('a', options),
  backup: (db, options) => db.backup(options),
  set: (db, options) => db.set('a', '1', options),
  setJson: (db, options) => db.setJson('a', 1, options),
  update: (db, options) => db.update('1', () => 2, options),
  touch: (db, options: object) =>
    db.touch('a', isPlain(options) ? { ttlMs: 1, ...options } : options),
  remove: (db, options) => db.remove('a', options),
  removePrefix: (db, options) => db.removePrefix('a', options),
  txn: (db, options) => db.txn({}, options),
  increment: (db, options) => db.increment('a', options),
  once: (db, options) => db.once('a', options),
  lease: (db, options) => db.lease(options),
  lock: (db, options) => db.lock('a', work, options),
  campaign: (db, options) => db.campaign('a', work, options),
  unlock: (db, options) => db.unlock('a', options),
  watch: (db, options) => db.watch('a', options).next(),
  mirror: (db, options) => db.mirror('a', options).next(),
  watchHolder: (db, options) => db.watchHolder('a', options).next(),
  usage: (db, options) => db.usage('a/', options),
  limits: (db, options) => db.limits('a/', options),
  setLimit: (db, options) => db.setLimit('a/', '1MiB', options),
  removeLimit: (db, options) => db.removeLimit('a/', options),
  status: (db, options) => db.status(options),
  members: (db, options) => db.members(options),
  memberStatuses: (db, options) => db.memberStatuses(options),
  changeMembers: (db, options) => db.changeMembers([], options),
  transferLeadership: (db, options) => db.transferLeadership('n1', options),
  request: (db, options) => db.request({ path: '/status' }, anything, options),
  download: (db, options) => db.download({ path: '/status' }, options),
};

function setUp(options?: { strict: boolean }) {
  const cluster = new FakeCluster();
  const db = cluster.connect(undefined, options);
  const warnings: unknown[] = [];
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation((text) => warnings.push(text));
  onTestFinished(() => spy.mockRestore());
  const run = (call: () => unknown) => after(0, Promise.resolve().then(call));
  return {
    cluster,
    db,
    warnings,
    run,
    call: (name: CallName, given: unknown) => run(() => calls[name](db, given as never)),
  };
}

function refused(text: string) {
  const message: unknown = expect.stringContaining(text);
  return { code: 'invalid-argument', outcome: 'not-applied', message };
}

it('each method of the client has a list of its options', () => {
  const methods = [Client, ClusterCalls].flatMap(({ prototype }) =>
    Object.getOwnPropertyNames(prototype),
  );
  const others = methods.filter((name) => !Object.hasOwn(knownOptions, name));
  expect(new Set(others)).toEqual(
    new Set(['constructor', 'withPrefix', 'keepOpen', 'prefix', 'close', 'json', 'call', 'terms']),
  );
});

describe.each(Object.keys(calls) as CallName[])('%s', (name) => {
  it('ignores what looks like an expiry or a condition, with a warning', async () => {
    const { db, call, warnings } = setUp();
    const ignored = [{ ttlSeconds: 60 }, { ifVersion: 7 }, { revision: 7 }];
    // These two need an object for their own options.
    const others = /^(touch|increment)$/.test(name) ? [] : [true, 'NX', [], AbortSignal.abort()];
    for (const options of [...ignored, ...others]) {
      expect(await call(name, options)).not.toMatchObject({ code: 'invalid-argument' });
    }
    expect(warnings).toHaveLength(ignored.length + others.length);
    await after(0, db.close());
  });

  it('refuses null in place of its options, before it sends anything', async () => {
    const { cluster, call } = setUp();
    expect(await call(name, null)).toMatchObject({ code: 'invalid-argument' });
    expect(cluster.received).toEqual([]);
  });

  it('warns once of another unknown option, and continues', async () => {
    const { db, call, warnings } = setUp();
    expect(await call(name, { colour: 'red' })).not.toMatchObject({ code: 'invalid-argument' });
    await call(name, { colour: 'red', ttl: undefined });
    expect(warnings).toEqual([expect.stringContaining(`${name} has no option colour`)]);
    await after(0, db.close());
  });
});

it.each([
  ['ttlMs', 'ttl TTL ttlSec ttl_ms EX px EXAT PXAT expiration expireIn expiresAt maxAge'],
  ['lease', 'leaseId'],
  ['keepTtl', 'KEEPTTL keepTTL ignoreLease'],
  ['ifAbsent', 'NX nx ifabsent ifNoneMatch If-None-Match ifNotExists onlyIfAbsent overwrite'],
  ['ifIndex', 'ifMatch if-match etag cas versionstamp version index mod_revision prevIndex'],
  ['fence', 'lock fencingToken'],
  ['txn', 'XX IFEQ condition if ifExists ifValue prevValue check compare expected'],
])('set warns that its name is %s, and ignores %s', async (ours, theirs) => {
  const { cluster, call, warnings } = setUp();
  for (const name of theirs.split(' ')) {
    await call('set', { [name]: 1 });
    expect(warnings.pop(), name).toContain(ours);
    const [sent] = cluster.to('POST /batch').at(-1)!.operations;
    expect(Object.keys(sent!).sort()).toEqual(['encoding', 'key', 'session', 'type', 'value']);
  }
});

it.each<[CallName, object, string]>([
  ['increment', { ifIndex: 7 }, 'txn({ if, then })'],
  ['removePrefix', { ifAbsent: true }, 'txn({ if, then })'],
  ['once', { ifIndex: 7 }, 'txn({ if, then })'],
  ['txn', { ttlMs: 1000 }, 'each operation'],
  ['campaign', { lease: 1 }, 'ttlMs'],
  ['lock', { wait: 0 }, 'waitMs'],
  ['lock', { ifAvailable: true }, 'waitMs'],
  ['unlock', { token: 7 }, 'ifToken'],
  ['changeMembers', { ifIndex: 7 }, 'expectedIndex'],
  ['set', { headers: { 'If-Match': '"7"' } }, 'ifIndex'],
])('%s warns of %j, and says %j', async (name, options, advice) => {
  const { db, call, warnings } = setUp();
  expect(await call(name, options)).not.toMatchObject({ code: 'invalid-argument' });
  expect(warnings).toEqual([expect.stringContaining(advice)]);
  await after(0, db.close());
});

it.each<[CallName, object, string]>([
  ['set', { ifAbsent: 'false' }, 'boolean'],
  ['get', { timeoutMs: '5s' }, 'number'],
  ['get', { signal: new AbortController() }, 'AbortSignal'],
  ['watch', { onDisconnect: true }, 'function'],
])('%s refuses %j, and says %j', async (name, options, advice) => {
  expect(await setUp().call(name, options)).toMatchObject(refused(advice));
});

it.each<[string, (db: Client) => unknown]>([
  ['Promise', (db) => db.setJson('a', Promise.resolve(1))],
  ['Map', (db) => db.setJson('a', new Map([['b', 1]]))],
  ['first argument', () => connect({ hosts: 'http://n1' } as never)],
  ['list', (db) => db.changeMembers({ type: 'remove', id: 'n1' } as never)],
  ['id', (db) => db.transferLeadership({ to: 'n1' } as never)],
  ['path', (db) => db.download('/status' as never)],
  ['json', (db) => db.download({ method: 'POST', path: '/txn', body: {} as never })],
  ['schema', (db) => db.request({ method: 'POST', path: '/election' }, undefined as never)],
  ['ttlMs', (db) => db.txn({ then: [{ type: 'set', key: 'a', value: '', ttl: 1 } as never] })],
  ['{key, index}', (db) => db.txn({ then: [{ type: 'remove', key: 'a', ifIndex: 1 } as never] })],
])('a wrong argument is refused with a message that says %j', async (advice, call) => {
  const { cluster, db, run } = setUp();
  expect(await run(() => call(db))).toMatchObject(refused(advice));
  expect(cluster.received).toEqual([]);
});

it.each<[string, (db: Client) => unknown]>([
  ['no option fence', (db) => db.get('a', { fence } as never)],
  ['lock has no option fence', (db) => db.lock('b', work, { fence } as never)],
  ['set or increment', (db) => db.download({ method: 'PUT', path: '/kv/a' }, { ttl: 1 } as never)],
  ['any holder', (db) => db.unlock('a', { ifToken: undefined })],
  ['discover of connect', () => connect('http://n1', { discover: 'false' } as never)],
  ['maxStaleMs', (db) => db.get('a', { consistency: 'local', maxStaleMs: 10 })],
  ['no field after', (db) => db.watch({ key: 'a', after: 7 } as never).next()],
  ['no field data', (db) => db.request({ path: '/status', data: {} } as never, anything)],
  ['entry?.index ?? null', (db) => db.set('a', '1', { ifIndex: undefined })],
])('a harmless or doubtful option gets a warning that says %j', async (text, call) => {
  const { db, run, warnings } = setUp();
  expect(await run(() => call(db))).not.toMatchObject({ code: 'invalid-argument' });
  expect(warnings).toEqual([expect.stringContaining(text)]);
  await after(0, db.close());
});

it.each<[string, (db: Client) => Promise<unknown>]>([
  ['remove has no option ttlMs', (db) => db.remove('a', { ttlMs: 1000 } as never)],
  ['remove has no option lease', (db) => db.remove('a', { lease: 7 } as never)],
  ['timeoutMs of get', (db) => db.get('a', { timeoutMs: '60000' } as never)],
  ['options of remove', (db) => Promise.all(['a', 'b'].map(db.remove.bind(db) as never))],
  ['options of get', (db) => Promise.all(['a', 'b'].map(db.get.bind(db) as never))],
  ['onError of campaign', (db) => db.campaign('a', work, { onError: 'retry' } as never)],
  ['connect has no option ttl', () => connect('http://n1', { ttl: 60 } as never).close()],
  [
    'request has no option ttlMs',
    (db) => db.request({ path: '/status' }, anything, { ttlMs: 1 } as never),
  ],
  ["Map in the field 'b'", (db) => db.setJson('a', { list: [{ b: new Map([['c', 1]]) }] })],
  ["Set in the field '0'", (db) => db.setJson('a', [new Set([1])])],
  ["Error in the field 'b'", (db) => db.setJson('a', { b: new Error('c') })],
  ['ArrayBuffer', (db) => db.setJson('a', { toJSON: () => [new ArrayBuffer(1)] })],
  ['options of once', (db) => Promise.all(['a', 'b'].map(db.once.bind(db) as never))],
])(
  'a harmless call of an earlier release succeeds, with one warning that says %j',
  async (text, call) => {
    const { db, warnings } = setUp();
    const result = await after(1000, call(db));
    expect(result).not.toBeInstanceOf(Error);
    expect(result).not.toBe('open');
    expect(warnings).toEqual([expect.stringContaining(text)]);
    await after(0, db.close());
  },
);

it('a time limit that is given as text has its effect', async () => {
  const { cluster } = setUp();
  cluster.intercept = ({ route }) => (route === 'GET /kv' ? 'silence' : undefined);
  const get = cluster.connect('http://n1', { timeoutMs: '500' } as never).get('a');
  expect(await after(499, get)).toBe('open');
  expect(await after(1, get)).toMatchObject({ retryable: true });
});

it('setJson stores empty objects, and objects that have their own JSON', async () => {
  const { cluster, db, run } = setUp();
  const map = Object.assign(new Map([[1, 2]]), { toJSON: () => [[1, 2]] });
  const value = [{}, Object.create(null), new Date(0), map, new Uint8Array(), '{}'];
  await run(() => db.setJson('a', value));
  expect(cluster.to('POST /batch')[0]?.operations).toMatchObject([
    { value: JSON.stringify(value) },
  ]);
});

it('the index null is the condition that the key does not exist', async () => {
  const { cluster, db, run, warnings } = setUp();
  await run(() => db.set('a', '1', { ifIndex: null }));
  await run(() => db.txn({ if: [{ key: 'a', index: null }] }));
  expect(cluster.to('POST /batch').flatMap(({ operations }) => operations)).toMatchObject([
    { ifNoneMatch: '*' },
    { if: [{ key: 'a', exists: false }] },
  ]);
  expect(warnings).toEqual([]);
});

describe('a strict client', () => {
  it.each(Object.keys(calls) as CallName[])('rejects an unknown option of %s', async (name) => {
    const { cluster, call, warnings } = setUp({ strict: true });
    expect(await call(name, { NX: true, strict: true })).toMatchObject(refused('no option NX'));
    expect([cluster.received, warnings]).toEqual([[], []]);
  });

  it.each<[string, (db: Client) => unknown]>([
    ['Use ttlMs', (db) => db.withPrefix('a/').set('a', '1', { ttl: 60 } as never)],
    ['must be an object', (db) => db.keepOpen((open) => open.set('a', '1', 60 as never))],
    ['boolean', (db) => db.count('a', { reverse: 1 } as never)],
    ['?? null', (db) => db.set('a', '1', { ifIndex: undefined })],
    ['any holder', (db) => db.unlock('a', { ifToken: undefined })],
    ['bounded', (db) => db.get('a', { maxStaleMs: 10 })],
    ['the option after', (db) => db.watch('a', { reset: false }).next()],
    ['no field after', (db) => db.watch({ key: 'a', after: 7 } as never).next()],
    ['json', (db) => db.download({ method: 'PUT', path: '/kv/a', body: '', json: 1 })],
    ['Set', (db) => db.setJson('a', { tags: new Set([1]) })],
    ['Error', (db) => db.setJson('a', [new Error('b')])],
  ])('rejects an argument that would be lost, each time, and says %j', async (advice, call) => {
    const { cluster, db, run } = setUp({ strict: true });
    for (let i = 0; i < 2; i++) expect(await run(() => call(db))).toMatchObject(refused(advice));
    expect(cluster.received).toEqual([]);
  });

  it('accepts options that are undefined or have their effect', async () => {
    const { call } = setUp({ strict: true });
    const options = { ttl: undefined, ifIndex: undefined, ifAbsent: true, timeoutMs: '500' };
    expect(await call('set', options)).toHaveProperty('term');
  });
});
