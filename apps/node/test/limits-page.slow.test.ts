import { readFileSync } from 'node:fs';
import type { Server } from 'node:http';
import type { INestApplication } from '@nestjs/common';
import type { ErrorBody, KeyList, LeaseGranted } from '@quorate/contract';
import { RaftService } from '@quorate/nest';
import { until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { gate } from '@quorate/test-kit/promises';
import { beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { serve } from '../src/server.js';

const page = readFileSync(new URL('../../../docs/reference/limits.md', import.meta.url), 'utf8');
const rows = page.split('\n').map((line) => line.split('|').map((cell) => cell.trim()));

/** In bytes and milliseconds. */
const units: Record<string, number> = {
  KiB: 1024,
  MiB: 1024 ** 2,
  s: 1000,
  minute: 60_000,
  hour: 3_600_000,
  hours: 3_600_000,
  days: 86_400_000,
};

/** The figures and the error code in a row of the page. */
function rowOf(what: string) {
  const [, , limit = '', result = ''] = rows.find(([, first]) => first === what)!;
  const figures = Array.from(
    limit.matchAll(/(\d[\d,]*) ?(\w*)/g),
    ([, digits = '', unit = '']) => Number(digits.replaceAll(',', '')) * (units[unit] ?? 1),
  );
  return { figures, code: result.replaceAll('`', '') };
}

let node: HostedNode;
let app: INestApplication;
let lease: number;

beforeAll(async () => {
  const cluster = await Cluster.prepare(HostedNode, 1, { QUORATE_CHAOS: 'on' });
  node = cluster.nodes[0]!;
  node.server = {
    start: async (starting) => (app = (await serve().start(starting)) as INestApplication),
  };
  await node.start();
  await cluster.form();
  lease = (await success<LeaseGranted>(send('POST /leases?ttlMs=3600000'))).id;
  return () => cluster[Symbol.asyncDispose]();
});

function send(request: string, body?: object | string, headers = {}): Promise<Response> {
  const [method = '', path = ''] = request.split(' ');
  return node.fetch(path, {
    method,
    headers: { ...(body !== undefined && { 'content-type': 'application/json' }), ...headers },
    body: typeof body === 'object' ? JSON.stringify(body) : (body ?? null),
  });
}

const text = (bytes: number) => 'x'.repeat(bytes);
/** Has fewer characters than bytes. */
const name = (bytes: number) => `ä${text(bytes - 2)}`;
const times = <T>(count: number, item: T) => Array<T>(count).fill(item);
const get = { type: 'get', key: 'absent' };
const padded = (bytes: number, body: object) => JSON.stringify(body).padEnd(bytes);
const otherBody = 'any other body, except a value';
const txnItems = 'items in each of `if`, `then` and `else`';

type Request = (figure: number) => Promise<Response>;

it.each<[what: string, position: number, where: string, Request]>([
  ['key', 0, 'a write', (n) => send(`PUT /kv/${name(n)}`)],
  ['value', 0, 'a write', (n) => send('PUT /kv/a', text(n))],
  ['TTL', 0, 'a key', (n) => send(`PUT /kv/a?ttlMs=${n}`)],
  ['TTL', 0, 'a lease', (n) => send(`POST /leases?ttlMs=${n}`)],
  ['`limit=` of a list', 0, '/kv', (n) => send(`GET /kv?limit=${n}`)],
  ['`limit=` of a list', 0, '/leases', (n) => send(`GET /leases?limit=${n}`)],
  ['`limit=` of a list', 0, '/locks', (n) => send(`GET /locks?limit=${n}`)],
  ['`limit=` of a list', 1, '/log', (n) => send(`GET /log?limit=${n}`)],
  ['`limit=` of a list', 2, '/usage', (n) => send(`GET /usage?limit=${n}`)],
  [
    txnItems,
    0,
    '`if`',
    (n) => send('POST /txn', { if: times(n, { key: 'a', exists: true }), then: [get] }),
  ],
  [txnItems, 0, '`then`', (n) => send('POST /txn', { then: times(n, get) })],
  [txnItems, 0, '`else`', (n) => send('POST /txn', { then: [get], else: times(n, get) })],
  ['operations per batch', 0, 'reads', (n) => send('POST /batch', { operations: times(n, get) })],
  [
    'leases in one renewal',
    0,
    'a renewal',
    (n) => send('POST /leases/renew', { ids: times(n, lease) }),
  ],
  ['lock name', 0, 'a request', (n) => send(`POST /locks/${name(n)}?lease=${lease}`)],
  ['lock value', 0, 'a request', (n) => send(`POST /locks/value-${n}?lease=${lease}`, text(n))],
  ['`waitMs`', 0, 'a request', (n) => send(`POST /locks/wait-${n}?lease=${lease}&waitMs=${n}`)],
  ['idempotency key', 0, 'a write', (n) => send('PUT /kv/a', '', { 'idempotency-key': text(n) })],
  ['client session TTL', 1, 'a new session', (n) => send(`POST /sessions?ttlMs=${n}`)],
  [
    'body of a transaction or batch',
    0,
    '/txn',
    (n) => send('POST /txn', padded(n, { then: [get] })),
  ],
  [
    'body of a transaction or batch',
    0,
    '/batch',
    (n) => send('POST /batch', padded(n, { operations: [get] })),
  ],
  [otherBody, 0, 'a renewal', (n) => send('POST /leases/renew', padded(n, { ids: [lease] }))],
])('the maximum for "%s" (figure %i) is exact for %s', async (what, position, _, request) => {
  const { figures, code } = rowOf(what);
  await success(request(figures[position]!));
  expect(await (await request(figures[position]! + 1)).json()).toMatchObject({ code });
});

it.each<[what: string, Request]>([
  ['minimum lease TTL', (n) => send(`POST /leases?ttlMs=${n}`)],
  ['client session TTL', (n) => send(`POST /sessions?ttlMs=${n}`)],
])('the minimum for "%s" is exact', async (what, request) => {
  const { figures, code } = rowOf(what);
  await success(request(figures[0]!));
  await failure(request(figures[0]! - 1), 400, code);
});

const jsonValues = 'values in a JSON body';
const change = { type: 'promote', id: 'unknown' };

it.each<[what: string, position: number, reason: string, Request]>([
  [jsonValues, 0, 'too complex', (n) => send('POST /batch', times(n, 1))],
  [jsonValues, 1, 'too complex', (n) => send('POST /txn', times(n, 1))],
  [jsonValues, 2, 'too complex', (n) => send('POST /leases/renew', times(n, 1))],
  [
    'membership changes per request',
    0,
    'changes: ',
    (n) => send('POST /members/changes', { changes: times(n, change) }),
  ],
  [
    'segments in a typed state path',
    0,
    'is not a path',
    (n) => send(`GET /states/a?path=${'/a'.repeat(n)}`),
  ],
])(
  'an otherwise wrong request is rejected for "%s" (figure %i) only above the maximum',
  async (what, position, reason, request) => {
    const { figures, code } = rowOf(what);
    const atLimit = (await (await request(figures[position]!)).json()) as ErrorBody;
    expect(atLimit.message).not.toContain(reason);
    expect((await failure(request(figures[position]! + 1), 400, code)).message).toContain(reason);
  },
);

it('a request is rejected if its URL and headers together exceed the maximum', async () => {
  const {
    figures: [limit = 0],
    code,
  } = rowOf("URL and headers together, including a watch's");
  const request = (bytes: number) =>
    send(`GET /kv?_=${text(500)}`, undefined, { padding: text(bytes - 500) });
  // `fetch` adds headers.
  await success(request(limit - 500));
  await failure(request(limit), 431, code);
});

it('a page of keys ends before the item that would exceed its maximum size', async () => {
  const [limit = 0] = rowOf('page of keys').figures;
  for (const [n, bytes] of [limit / 2, limit / 2 - 1000, 1000].entries()) {
    await success(send(`PUT /kv/page/${n}`, text(bytes)));
  }
  const { items, next } = await success<KeyList>(send('GET /kv?prefix=page/'));
  expect(items.map(({ key }) => key)).toEqual(['page/0', 'page/1']);
  expect(next).toBeTypeOf('string');
});

it('backups and snapshots share the maximum of concurrent downloads, and a finished one frees its place', async () => {
  const {
    figures: [limit = 0],
    code,
  } = rowOf('concurrent backup and snapshot downloads');
  const raft = app.get(RaftService).node;
  const exportSnapshot = raft.exportSnapshot.bind(raft);
  const { open: resume, opened: resumed } = gate();
  const held = vi.spyOn(raft, 'exportSnapshot').mockImplementation(async function* (options) {
    if (held.mock.calls.length <= limit) await resumed;
    yield* exportSnapshot(options);
  });
  onTestFinished(() => {
    resume();
    held.mockRestore();
  });
  const download = async (path: string) => {
    const response = await node.fetch(path);
    await response.arrayBuffer();
    return response.status;
  };
  const downloads = times(limit, '/snapshot').with(0, '/backup').map(download);
  await until('all downloads have begun', () => held.mock.calls.length === limit);

  for (const path of ['/backup', '/snapshot']) await failure(node.fetch(path), 429, code);
  resume();
  expect(await Promise.all(downloads)).toEqual(times(limit, 200));
  await until('a download is accepted', async () => (await download('/snapshot')) === 200);
});

// Node.js runs these timers in native code. src/http/adapter.slow.test.ts tests their effect with shorter times.
it.each([
  ['timeout for receiving a request', 'requestTimeout'],
  ['timeout for receiving a request', 'headersTimeout'],
  ['idle timeout while a client is not reading its response', 'timeout'],
] as const)('a running server has the "%s" of the page as its %s', (what, setting) => {
  expect([(app.getHttpServer() as Server)[setting]]).toEqual(rowOf(what).figures);
});
