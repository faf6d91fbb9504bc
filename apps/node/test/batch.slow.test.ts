import { isDeepStrictEqual } from 'node:util';
import {
  BatchAnswer,
  type BatchOperation,
  maxBatchBytes,
  maxValueBytes,
  SessionOpened,
} from '@quorate/contract';
import { until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

let cluster: Cluster<HostedNode>;
let leader: HostedNode;
let follower: HostedNode;

beforeAll(async () => {
  cluster = await Cluster.start(HostedNode, 2);
  [leader, follower] = [cluster.nodes[0]!, cluster.nodes[1]!];
});

afterAll(() => cluster[Symbol.asyncDispose]());

function post(operations: unknown, node = leader, query = ''): Promise<Response> {
  const headers = { 'content-type': 'application/json' };
  return node.fetch(`/batch${query}`, {
    method: 'POST',
    headers,
    body: JSON.stringify({ operations }),
  });
}

async function run(...request: Parameters<typeof post>) {
  return BatchAnswer.parse(await (await post(...request)).json()).results;
}

async function statuses(...request: Parameters<typeof post>): Promise<number[]> {
  return (await run(...request)).map((result) => ('status' in result ? result.status : 200));
}

const get = (key: string, more = {}): BatchOperation => ({ type: 'get', key, ...more });
const set = (key: string, more = {}): BatchOperation => ({ type: 'set', key, value: '1', ...more });

describe('POST /batch', () => {
  it('answers each operation by itself, and stores a binary value', async () => {
    const logo = set('logo', { value: '/9j/', encoding: 'base64', ifNoneMatch: '*' });
    const operations = [logo, get('colour'), { type: 'remove', key: 'draft' }];
    expect(await run(operations, follower)).toMatchObject([
      { term: (await leader.status()).term },
      { status: 404, error: { code: 'key-not-found' } },
      { existed: false },
    ]);
    const stored = await (await leader.fetch('/kv/logo')).arrayBuffer();
    expect([...new Uint8Array(stored)]).toEqual([0xff, 0xd8, 0xff]);
    expect(await run([get('logo')])).toMatchObject([{ value: '/9j/', encoding: 'base64' }]);
  });

  it.each([
    ['an empty key', get(''), 400],
    ['a long key', set('k'.repeat(1025)), 413],
    ['a large value', set('a', { value: 'x'.repeat(maxValueBytes + 1) }), 413],
    ['wrong base64', set('a', { value: 'a$b=', encoding: 'base64' }), 400],
    ['half a character in its key', set('\ud800'), 400],
    ['half a character in its value', set('a', { value: '\ud800' }), 400],
    [
      'a session and a key',
      set('a', { idempotencyKey: 'k', session: { id: 1, sequence: 1 } }),
      400,
    ],
  ])('refuses only the operation that has %s', async (_, wrong, status) => {
    expect(await statuses([set('before'), wrong, set('after')])).toEqual([200, status, 200]);
  });

  it.each([
    ['a misspelled condition', [set('a', { ifmatch: 1 })], 400],
    ['more than 1000 operations', Array<BatchOperation>(1000).fill(get('a')), 400],
    ['too many bytes', [set('a', { value: 'x'.repeat(maxBatchBytes) })], 413],
  ])('applies nothing of a request with %s', async (_, operations, status) => {
    expect((await post([set('never'), ...operations])).status).toBe(status);
    expect(await statuses([get('never')])).toEqual([404]);
  });

  it('checks conditions as the headers do', async () => {
    const [{ index }] = (await run([set('c')])) as [{ index: number; term: number }];
    const conditions = [{ ifMatch: 1 }, { ifNoneMatch: '*' }, { ifNoneMatch: index }];
    expect(await statuses(conditions.map((one) => get('c', one)))).toEqual([412, 304, 304]);
    expect(await run(conditions.map((one) => set('c', one)))).toMatchObject(
      Array(3).fill({ status: 412, error: { index } }),
    );
    expect(
      await statuses([set('c', { ifMatch: [1, index] }), set('none', { ifMatch: '*' })]),
    ).toEqual([200, 412]);
  });

  it('gives a key a new TTL, and writes it without losing that', async () => {
    const touch = (key: string) => ({ type: 'touch', key, ttlMs: 600_000 }) as const;
    await run([set('timed')]);
    expect(await run([touch('timed'), touch('none')])).toMatchObject([
      { existed: true },
      { existed: false },
    ]);
    await run([set('timed', { keepTtl: true })]);
    expect(await run([get('timed')])).toMatchObject([
      { version: 2, ttlMs: expect.any(Number) as number },
    ]);
  });

  it('passes the query on to each operation', async () => {
    const operations = [get('none'), set('a')];
    expect(await statuses(operations, follower, '?forward=false')).toEqual([421, 421]);
    expect(await statuses(operations, follower, '?forward=false&consistency=local')).toEqual([
      404, 421,
    ]);
  });

  it('refuses the gets whose JSON does not fit into the answer, but no write', async () => {
    await run([set('escaped', { value: '\0'.repeat(maxValueBytes) })]);
    expect(await statuses([get('escaped'), get('escaped'), set('a')])).toEqual([200, 413, 200]);
  });

  it('gives writes of different keys one entry and one watch event, but each its own result', async () => {
    await until('lists are on', async () => {
      const [one, other] = await run([set('probe/1'), set('probe/2')], follower);
      return isDeepStrictEqual(one, other);
    });
    const accepted = async () =>
      Number(
        /^quorate_proposals_total (\d+)/m.exec(await (await follower.fetch('/metrics')).text())![1],
      );
    const before = await accepted();
    const operations = [
      set('l/a'),
      set('l/b', { lease: 1 }),
      set('l/c', { ttlMs: 600_000 }),
      set('l/a'),
    ];
    const results = await run(operations, follower);
    const { index } = results[0] as { index: number };
    expect(results).toMatchObject([
      { index },
      { error: { code: 'lease-not-found' } },
      { index },
      { index: index + 1 },
    ]);
    expect(await accepted()).toBe(before + 4);
    const watch = await follower.fetch(`/watch?prefix=l/&after=${index - 1}`);
    let events = '';
    for await (const text of watch.body!.pipeThrough(new TextDecoderStream())) {
      events += text;
      if (/"change".*\n/.test(events)) break;
    }
    expect(JSON.parse(/^data: (.*"change".*)$/m.exec(events)![1]!)).toMatchObject({
      index,
      changes: [{ key: 'l/a' }, { key: 'l/c' }],
    });
  });

  it('applies a write with an idempotency key once', async () => {
    const operations = [set('keyed', { idempotencyKey: 'once' })];
    expect(await run(operations)).toEqual(await run(operations, follower));
  });

  it('applies a write of a session once, even if it arrives after later ones or after the end', async () => {
    const { id } = SessionOpened.parse(
      await (await follower.fetch('/sessions', { method: 'POST' })).json(),
    );
    const write = (sequence: number) => set('counted', { session: { id, sequence } });
    const first = await run([write(1), write(2), write(3)]);
    expect(await run([write(3), write(1)], follower)).toEqual([first[2], first[0]]);
    await run([write(4)]);
    expect(await run([write(1)])).toMatchObject([{ error: { code: 'session-sequence' } }]);
    expect((await leader.fetch(`/sessions/${id}`, { method: 'DELETE' })).status).toBe(204);
    expect(await run([write(4)])).toMatchObject([{ error: { code: 'session-expired' } }]);
    expect(await run([get('counted')])).toMatchObject([{ version: 4 }]);
  });
});
