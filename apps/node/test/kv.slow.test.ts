import {
  KeyCount,
  KeySearch,
  KeyTree,
  type PrefixRemoved,
  type Removed,
  type Written,
} from '@quorate/contract';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { batch } from './coordination-requests.js';
import { rawRequest } from './raw-request.js';

let cluster: Cluster<HostedNode>;
let leader: HostedNode;
let follower: HostedNode;

beforeAll(async () => {
  cluster = await Cluster.start(HostedNode, 2);
  leader = await cluster.settled();
  follower = cluster.nodes.find((node) => node !== leader)!;
});

afterAll(() => cluster[Symbol.asyncDispose]());

type Headers = Record<string, string>;
const put = (path: string, body = '', headers: Headers = {}) =>
  follower.fetch(path, { method: 'PUT', body, headers });
const remove = (path: string, headers: Headers = {}) =>
  follower.fetch(path, { method: 'DELETE', headers });
const written = (path: string, body?: string, headers?: Headers) =>
  success<Written>(put(path, body, headers));
const ifMatch = (index: number) => ({ 'if-match': `"${index}"` });
const ifNone = { 'if-none-match': '*' };

/** Asserts that a condition failed, and returns the index that the answer reports. */
async function missed(answer: Promise<Response>): Promise<number | null> {
  const response = await answer;
  const body = (await response.json()) as { code: string; outcome: string; index: number | null };
  expect(response.status).toBe(412);
  expect(body).toMatchObject({ code: 'condition-failed', outcome: 'not-applied' });
  expect(response.headers.get('etag')).toBe(body.index === null ? null : `"${body.index}"`);
  return body.index;
}

describe('the headers of a value', () => {
  it('name the entries that wrote and created it, and the number of writes', async () => {
    const first = await written('/kv/history', '1');
    const second = await written('/kv/history', 'two');
    const { headers } = await follower.fetch('/kv/history');
    expect(Object.fromEntries(headers)).toMatchObject({
      etag: `"${second.index}"`,
      'content-length': '3',
      'quorate-index': String(second.index),
      'quorate-created-index': String(first.index),
      'quorate-version': '2',
    });
  });
});

describe('a read with If-None-Match', () => {
  const get = (tag: string) =>
    rawRequest(follower.url, '/kv/seen', { headers: { 'if-none-match': tag } });

  it('has the answer 304 without a body while the value has not changed', async () => {
    const { index } = await written('/kv/seen', '1');
    for (const tag of [`"${index}"`, `W/"${index}"`, `"other", "${index}"`, '*']) {
      const answer = await get(tag);
      expect([answer.status, answer.headers.get('etag')]).toEqual([304, `"${index}"`]);
    }
    await written('/kv/seen', '2');
    const answer = await get(`"${index}"`);
    expect([answer.status, await answer.text()]).toEqual([200, '2']);
  });
});

it.each(['/kv/expected', '/kv?key=expected', '/get?key=expected'])(
  'GET %s with If-Match returns only the value with that tag',
  async (path) => {
    const get = (tag: string) => follower.fetch(path, { headers: { 'if-match': tag } });
    const { index } = await written('/kv/expected', '1');
    for (const tag of [`"${index}"`, `"other", "${index}"`, '*']) {
      expect(await (await get(tag)).text()).toBe('1');
    }
    for (const tag of [`"${index - 1}"`, `W/"${index}"`]) {
      expect(await missed(get(tag))).toBe(index);
    }
    await success(remove('/kv/expected'));
    await failure(get(`"${index}"`), 404, 'key-not-found');
  },
);

it.each(['7', '', '"1", x'])("a read rejects the invalid If-Match '%s'", async (tag) => {
  await written('/kv/unquoted', '1');
  const answer = follower.fetch('/kv/unquoted', { headers: { 'if-match': tag } });
  await failure(answer, 400, 'bad-request');
});

it.each(['if-match', 'if-none-match'])('a read-only transaction rejects %s', async (name) => {
  const answer = follower.fetch('/txn', {
    method: 'POST',
    headers: { 'content-type': 'application/json', [name]: '"1"' },
    body: JSON.stringify({ then: [{ type: 'get', key: 'a' }] }),
  });
  expect((await failure(answer, 400, 'bad-request')).message).toContain("the field 'if'");
});

describe("an etag with a proxy's compression suffix", () => {
  it.each(['gzip', 'br', 'zstd'])('matches until the key changes, with -%s', async (coding) => {
    const path = '/kv/compressed';
    const tag = `"${(await written(path, '1')).index}-${coding}"`;
    const read = () => rawRequest(follower.url, path, { headers: { 'if-none-match': tag } });
    expect((await read()).status).toBe(304);
    await missed(put(path, '2', { 'if-none-match': tag }));
    const { index } = await written(path, '2', { 'if-match': tag });
    expect(await missed(put(path, '3', { 'if-match': tag }))).toBe(index);
    expect((await read()).status).toBe(200);
  });

  it('fails If-Match if the tag is weak, or the suffix is unknown', async () => {
    const { index } = await written('/kv/compressed', '1');
    for (const tag of [`W/"${index}-gzip"`, `"${index}-other"`]) {
      expect(await missed(put('/kv/compressed', '2', { 'if-match': tag }))).toBe(index);
    }
  });
});

describe('a write with a condition', () => {
  it('If-Match: "index" requires that this entry last wrote the key', async () => {
    const first = await written('/kv/matched', '1');
    const second = await written('/kv/matched', '2', ifMatch(first.index));
    expect(await missed(put('/kv/matched', '3', ifMatch(first.index)))).toBe(second.index);
    expect(await missed(remove('/kv/matched', ifMatch(first.index)))).toBe(second.index);
    expect(await (await leader.fetch('/kv/matched')).text()).toBe('2');
    const removed = await success<Removed>(remove('/kv/matched', ifMatch(second.index)));
    expect(removed.existed).toBe(true);
    expect(await missed(put('/kv/matched', '3', ifMatch(second.index)))).toBeNull();
    await failure(leader.fetch('/kv/matched'), 404);
  });

  it('If-None-Match: * requires that the key does not exist', async () => {
    const { index } = await written('/kv/new', '1', ifNone);
    expect(await missed(put('/kv/new', '2', ifNone))).toBe(index);
    expect(await (await leader.fetch('/kv/new')).text()).toBe('1');
  });

  it('succeeds only once among many concurrent ones', async () => {
    const tries = Array.from({ length: 20 }, (_, i) =>
      cluster.nodes[i % 2]!.fetch('/kv/one', { method: 'PUT', body: `${i}`, headers: ifNone }),
    );
    const statuses = (await Promise.all(tries)).map(({ status }) => status);
    expect(statuses.toSorted()).toEqual([200, ...Array<number>(19).fill(412)]);
  });

  it('and an idempotency key always has its first result', async () => {
    const { index } = await written('/kv/once', '1');
    const refused = { ...ifMatch(index + 1000), 'idempotency-key': 'refused' };
    const passed = { ...ifMatch(index), 'idempotency-key': 'passed' };
    expect(await missed(put('/kv/once', '2', refused))).toBe(index);
    const second = await written('/kv/once', '2', passed);
    expect(await written('/kv/once', '2', passed)).toEqual(second);
    expect(await missed(put('/kv/once', '2', refused))).toBe(index);
    await failure(put('/kv/once', '2', { ...ifNone, 'idempotency-key': 'passed' }), 422);
  });

  it('is also possible with the short forms', async () => {
    const { index } = await written('/kv/form', '1');
    const set = (headers: Headers) => follower.fetch('/set?key=form&value=2', { headers });
    expect(await missed(set(ifNone))).toBe(index);
    await success(set(ifMatch(index)));
  });

  it('If-Match: * requires that the key exists', async () => {
    expect(await missed(put('/kv/star', '1', { 'if-match': '*' }))).toBeNull();
    await written('/kv/star', '1');
    await written('/kv/star', '2', { 'if-match': '*' });
    expect(await (await leader.fetch('/kv/star')).text()).toBe('2');
  });

  it('accepts lists of tags, and weak tags only match in If-None-Match', async () => {
    const { index } = await written('/kv/list', '1');
    const weak = { 'if-match': `W/"${index}"` };
    expect(await missed(put('/kv/list', '2', weak))).toBe(index);
    expect(await missed(put('/kv/list', '2', { 'if-match': '"other", "1"' }))).toBe(index);
    expect(await missed(put('/kv/list', '2', { 'if-none-match': `W/"${index}"` }))).toBe(index);
    expect(await missed(put('/kv/list', '2', { ...ifMatch(index), ...ifNone }))).toBe(index);
    await written('/kv/list', '2', { 'if-match': `"other", "${index}"` });
    await written('/kv/list', '3', { 'if-none-match': `"${index}"` });
    expect(await (await leader.fetch('/kv/list')).text()).toBe('3');
  });

  it('succeeds only once among many, with a list of tags', async () => {
    const { index } = await written('/kv/race', '0');
    const headers = { 'if-match': `"${index}", "other"` };
    const tries = Array.from({ length: 20 }, (_, i) => put('/kv/race', `${i}`, headers));
    const statuses = (await Promise.all(tries)).map(({ status }) => status);
    expect(statuses.toSorted()).toEqual([200, ...Array<number>(19).fill(412)]);
  });

  it('is refused with 400 if the tag is invalid', async () => {
    const unquoted = await failure(put('/kv/odd', '', { 'if-match': '7' }), 400, 'bad-request');
    expect(unquoted.message).toMatch(/^If-Match: 7 /);
  });

  it.each([{ 'if-match': '*' }, { 'if-none-match': '"1", W/"2"' }])(
    'lets 50 simultaneous writes with %j succeed',
    async (headers) => {
      await written('/kv/busy', '');
      await Promise.all(Array.from({ length: 50 }, () => written('/kv/busy', '', headers)));
    },
  );

  it('applies a write with If-Match: * and an idempotency key once', async () => {
    await written('/kv/star-once', '1');
    const once = { 'if-match': '*', 'idempotency-key': 'star' };
    const first = await written('/kv/star-once', '2', once);
    expect(await written('/kv/star-once', '2', once)).toEqual(first);
  });
});

describe('the lifetime of a key', () => {
  const touch = (path: string, headers: Headers = {}) =>
    follower.fetch(`/touch${path}`, { method: 'POST', headers });
  const ttlOf = async (key: string) =>
    Number((await follower.fetch(`/kv/${key}`)).headers.get('quorate-ttl-ms'));

  it('is replaced by a touch, and kept by a write with keepTtl', async () => {
    const { index } = await written('/kv/a/life?ttlMs=600000', '1');
    for (const path of ['/a/life?ttlMs=9000000', '?key=a/life&ttlMs=9000000']) {
      expect(await success(touch(path, ifMatch(index)))).toMatchObject({ existed: true });
    }
    await written('/kv/a/life?keepTtl=true', '2');
    expect(await ttlOf('a/life')).toBeGreaterThan(600_000);
    expect(await missed(touch('/a/life?ttlMs=1', ifMatch(index)))).toBeGreaterThan(index);
    await written('/kv/a/life?keepTtl=false', '3');
    expect(await ttlOf('a/life')).toBe(0);
  });

  it('must be named by a touch, which creates no key', async () => {
    expect(await success(touch('/nothing?ttlMs=600000'))).toMatchObject({ existed: false });
    await failure(follower.fetch('/kv/nothing'), 404, 'key-not-found');
    await failure(touch('/nothing'), 400, 'bad-request');
    await failure(touch('/nothing?ttlMs=1&lease=1'), 400, 'bad-request');
  });
});

describe('the keys with a prefix', () => {
  const names = Array.from({ length: 1050 }, (_, i) => `many/${String(i).padStart(4, '0')}`);
  const ask = async (query: string) => success<unknown>(follower.fetch(`/kv?${query}`));

  beforeAll(async () => {
    const keys = ['tree/a/1', 'tree/a/2', 'tree/b', 'tree/c/1', ...names];
    const writes = keys.map((key) => ({ type: 'set', key, value: 'x' }));
    await batch(leader, writes.slice(0, 1000));
    await batch(leader, writes.slice(1000));
  });

  it('can be listed in groups and pages', async () => {
    const first = KeyTree.parse(await ask('prefix=tree/&delimiter=/&limit=2'));
    expect(first.items).toMatchObject([
      { kind: 'group', prefix: 'tree/a/' },
      { kind: 'key', key: 'tree/b', bytes: 1 },
    ]);
    const rest = KeyTree.parse(await ask(`prefix=tree/&delimiter=/&after=${first.next}`));
    expect(rest).toEqual({ items: [{ kind: 'group', prefix: 'tree/c/' }], next: null });
  });

  it('can be searched for a text', async () => {
    const { items, next } = KeySearch.parse(await ask('contains=e/c'));
    expect(items).toMatchObject([{ key: 'tree/c/1', bytes: 1 }]);
    expect(next).toBeNull();
  });

  it('can be counted', async () => {
    expect(KeyCount.parse(await ask('prefix=many/&count=true'))).toEqual({ keys: 1050 });
    expect(KeyCount.parse(await ask('prefix=none/&count=true'))).toEqual({ keys: 0 });
  });

  it('are removed in steps of 1000 keys', async () => {
    const rounds: PrefixRemoved[] = [];
    do rounds.push(await success<PrefixRemoved>(remove('/kv?prefix=many/')));
    while (rounds.at(-1)!.more);
    expect(rounds.map(({ removed }) => removed)).toEqual([1000, 50]);
    for (const node of cluster.nodes) {
      const path = `/kv?prefix=many/&count=true&consistency=local&minIndex=${rounds.at(-1)!.index}`;
      expect(await success(node.fetch(path))).toEqual({ keys: 0 });
    }
    expect(KeyCount.parse(await ask('prefix=tree/&count=true'))).toEqual({ keys: 4 });
  });

  it('are removed only once by requests with the same idempotency key', async () => {
    await written('/kv/gone/1');
    const once = { 'idempotency-key': 'prefix' };
    const first = await success<PrefixRemoved>(remove('/kv?prefix=gone/', once));
    expect(first).toMatchObject({ removed: 1, more: false });
    await written('/kv/gone/2');
    expect(await success(remove('/kv?prefix=gone/', once))).toEqual(first);
    expect(KeyCount.parse(await ask('prefix=gone/&count=true'))).toEqual({ keys: 1 });
  });

  it('are not removed by a request without a prefix or with a condition', async () => {
    const { message } = await failure(remove('/kv'), 400, 'bad-request');
    expect(message).toContain("'prefix' is missing");
    await failure(remove('/kv?prefix=tree/', ifNone), 400, 'bad-request');
    await failure(remove(`/kv?prefix=${'x'.repeat(1025)}`), 413, 'payload-too-large');
    expect(KeyCount.parse(await ask('prefix=tree/&count=true'))).toEqual({ keys: 4 });
  });

  it.each([
    'delimiter=',
    'count=yes',
    'delimiter=/&contains=a',
    'contains=a&count=true',
    'delimiter=/&reverse=true',
  ])('cannot be listed with %s', async (query) => {
    await failure(follower.fetch(`/kv?${query}`), 400, 'bad-request');
  });
});
