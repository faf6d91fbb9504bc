import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { IncomingMessage } from 'node:http';
import {
  type Lock,
  type LockHolder,
  maxTtlMs,
  maxValueBytes,
  type SessionOpened,
  TxnAnswer,
} from '@quorate/contract';
import { eventually, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { quickElections } from '@quorate/test-kit/clusters/cluster-node';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { isDeep } from '@quorate/test-kit/properties';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { batch, newLease, send } from './coordination-requests.js';
import { runOffline } from './run-offline.js';

let cluster: Cluster<HostedNode>;
let n1: HostedNode;
let n2: HostedNode;

beforeAll(async () => {
  cluster = await Cluster.start(HostedNode, 2);
  [n1, n2] = cluster.nodes as [HostedNode, HostedNode];
});
afterAll(() => cluster[Symbol.asyncDispose]());

const gone = (node: HostedNode, path: string) => eventually(() => failure(node.fetch(path), 404));
const queued = (node: HostedNode, name: string, count: number) =>
  until(
    `${count} wait`,
    async () => (await success<Lock>(node.fetch(`/locks/${name}`))).waiters === count,
  );

describe('a transaction', () => {
  it.runIf(isDeep)(
    'is not applied again after its result was dropped for the limit of kept bytes',
    async () => {
      await success(send(n1, 'PUT /kv/kept', 'x'.repeat(maxValueBytes)));
      const txn = {
        type: 'txn',
        then: [
          { type: 'increment', key: 'runs' },
          { type: 'get', key: 'kept' },
        ],
      };
      const all = Array.from({ length: 70 }, (_, i) => ({ ...txn, idempotencyKey: `kept ${i}` }));
      for (const one of all) await batch(n1, [one]);
      const [oldest, latest] = await batch(n2, [all[0]!, all[69]!]);
      expect(oldest).toMatchObject({ status: 422, error: { code: 'command-failed' } });
      expect(latest).toHaveProperty('results.0.value', 70);
      expect(await (await n1.fetch('/kv/runs')).text()).toBe('70');
    },
  );

  it('is applied once with an idempotency key, and each node gives the first answer', async () => {
    const txn = {
      if: [{ key: 'once', exists: false }],
      then: [
        { type: 'increment', key: 'once', by: 2 },
        { type: 'get', key: 'once' },
      ],
    };
    const at = (node: HostedNode) =>
      success(send(node, 'POST /txn', txn, { 'idempotency-key': 'once' }));
    const first = TxnAnswer.strict().parse(await at(n2));
    expect(first).toMatchObject({ results: [{ value: 2 }, { found: { value: '2' } }] });
    expect(await at(n1)).toEqual(first);
    expect(await success(send(n1, 'POST /txn', txn))).toMatchObject({ succeeded: false });
  });

  it('whose values do not fit into the answer of a batch does not run, and can be sent again', async () => {
    await success(send(n1, 'PUT /kv/large', '\u0001'.repeat(maxValueBytes)));
    const { id } = await success<SessionOpened>(send(n1, 'POST /sessions'));
    const txn = (sequence: number) => ({
      type: 'txn',
      then: [
        { type: 'increment', key: 'count' },
        { type: 'get', key: 'large' },
      ],
      session: { id, sequence },
    });
    const [, second] = await batch(n1, [txn(1), txn(2)]);
    expect(second).toMatchObject({ error: { code: 'answer-too-large', outcome: 'not-applied' } });
    expect(await (await n1.fetch('/kv/count')).text()).toBe('1');
    expect(await batch(n2, [txn(2)])).toHaveProperty('0.results.0.value', 2);
  });

  const set = { type: 'set', key: 'a', value: '' };
  const large = { ...set, value: 'x'.repeat(maxValueBytes) };
  it.each<[number, string, object]>([
    [400, '{key, exists}', { if: [{ key: 'a' }] }],
    [400, '128', { then: Array.from({ length: 129 }, () => set) }],
    [400, 'key is empty', { else: [{ ...set, key: '' }] }],
    [400, 'cannot be combined', { then: [{ ...set, ttlMs: 1, lease: 1 }] }],
    [413, 'the limit is 2097152', { then: [large], else: [large] }],
    [409, "'a', or the sum", { then: [set, { type: 'increment', key: 'a' }] }],
  ])('is refused with %i and a message that says %j', async (status, text, txn) => {
    expect((await failure(send(n2, 'POST /txn', txn), status)).message).toContain(text);
  });
});

it('a short TTL after a long one ends on an idle cluster, and not early', async () => {
  await success(send(n2, 'PUT /kv/long?ttlMs=3600000'));
  const sentAt = performance.now();
  await success(send(n2, 'GET /set?key=short&value=&ttlMs=300'));
  await gone(n2, '/kv/short');
  expect(performance.now() - sentAt).toBeGreaterThan(300);
  const leftMs = Number((await n2.fetch('/kv/long')).headers.get('quorate-ttl-ms'));
  expect(leftMs).toBeLessThan(3_600_000);
  expect(leftMs).toBeGreaterThan(3_570_000);
  expect(await (await n2.fetch('/metrics')).text()).toContain('\nquorate_expired_keys_total 1\n');
});

it('the time of day does not end a TTL', async () => {
  await success(send(n1, 'PUT /kv/timeless?ttlMs=600000'));
  vi.setSystemTime(Date.now() + 3_600_000);
  onTestFinished(() => void vi.useRealTimers());
  await success(send(n1, 'PUT /kv/tick?ttlMs=1'));
  await gone(n1, '/kv/tick');
  expect((await n1.fetch('/kv/timeless')).status).toBe(200);
});

it.each([
  `PUT /kv/a?ttlMs=${maxTtlMs + 1}`,
  `POST /leases?ttlMs=${maxTtlMs + 1}`,
  'POST /leases?ttlMs=999',
])('the TTL of %s is refused', async (line) => {
  expect((await failure(send(n1, line, {}), 400)).message).toContain('ttlMs');
});

it('reads name the lease of a key, and revoking it removes its keys for good', async () => {
  const [lease] = [await newLease(n2), await newLease(n2)];
  await success(send(n2, `PUT /kv/bound/a?lease=${lease}`));
  await batch(n1, [{ type: 'set', key: 'bound/b', value: '', lease }]);
  const timed = { lease, ttlMs: expect.any(Number) as number };
  expect(await success(n1.fetch('/kv?prefix=bound/'))).toMatchObject({ items: [timed, timed] });
  expect(await batch(n1, [{ type: 'get', key: 'bound/a' }])).toMatchObject([timed]);
  expect(await success(n1.fetch(`/leases/${lease}`))).toHaveProperty('keys', [
    'bound/a',
    'bound/b',
  ]);
  expect(await success(n1.fetch(`/leases?after=${lease - 1}&limit=1`))).toMatchObject({
    items: [{ id: lease }],
    next: lease,
  });
  expect(await success(n1.fetch('/leases?after=&limit=1'))).toHaveProperty('items.length', 1);
  expect(await success(n1.fetch(`/leases?after=${lease - 1}&contents=true`))).toMatchObject({
    items: [{ contents: { keys: ['bound/a', 'bound/b'] } }, { contents: { keyCount: 0 } }],
  });
  expect(await success(n1.fetch('/folders?prefix=bound/'))).toMatchObject({
    items: [timed, timed],
  });
  const renew = () => send(n2, `POST /leases/${lease}/renew`, null, { 'idempotency-key': 'r' });
  await success(renew());
  expect(await success(send(n2, `DELETE /leases/${lease}`))).toMatchObject({ existed: true });
  expect(await success(n1.fetch('/kv?prefix=bound/'))).toMatchObject({ items: [] });
  await failure(renew(), 404, 'lease-not-found');
});

it('one request renews several leases, names their requests for locks, and leaves out those that have ended', async () => {
  const ids = [await newLease(n1), await newLease(n1), await newLease(n1)];
  await success(send(n1, `POST /locks?name=renewed&lease=${ids[0]}&request=4`));
  await failure(send(n1, `POST /locks/renewed?lease=${ids[0]}&request=5&waitMs=1`), 409);
  await success(send(n1, `DELETE /leases/${ids[1]}`));
  expect(await success(send(n2, 'POST /leases/renew', { ids }))).toMatchObject({
    items: [
      { id: ids[0], requests: [4, 5] },
      { id: ids[2], requests: [] },
    ],
  });
});

describe('a lock', () => {
  it("suspends the idle timeout of a waiter's connection until it is granted", async () => {
    const [a, b] = [await newLease(n1), await newLease(n1)];
    const waiter = `/locks/patient?lease=${b}`;
    let socket: IncomingMessage['socket'] | undefined;
    const onRequest = (message: unknown) => {
      const { request } = message as { request: IncomingMessage };
      if (request.url === waiter) ({ socket } = request);
    };
    subscribe('http.server.request.start', onRequest);
    onTestFinished(() => void unsubscribe('http.server.request.start', onRequest));
    await success(send(n1, `POST /locks/patient?lease=${a}`));
    const granted = success(send(n1, `POST ${waiter}`));
    await queued(n1, 'patient', 1);
    const timeoutWhileWaiting = socket?.timeout;
    await success(send(n1, `DELETE /leases/${a}`));
    await granted;
    expect(timeoutWhileWaiting).toBe(0);
    expect(socket?.timeout).toBeGreaterThan(0);
  });

  it('passes to a waiter that has retried at another node, and the old grant is never repeated', async () => {
    const [a, b] = [await newLease(n1), await newLease(n1)];
    const path = (lease: number) => `/locks/jobs/1?lease=${lease}&request=1`;
    const first = () => send(n1, `POST ${path(a)}`, 'ann', { 'idempotency-key': 'grant' });
    const held = await success<LockHolder>(first());
    expect(await success(first())).toEqual(held);
    await failure(send(n1, `POST /locks/jobs/1?lease=${b}&waitMs=0`), 409, 'lock-held');
    await failure(send(n1, `POST ${path(b)}&waitMs=1`, 'bob'), 409, 'lock-waiting');
    const waiting = success(send(n2, `POST ${path(b)}`, 'bob'));
    const { index } = await success<{ index: number }>(send(n1, `DELETE ${path(a)}`));
    expect(await waiting).toMatchObject({ name: 'jobs/1', token: index, lease: b, value: 'bob' });
    await failure(first(), 409, 'request-ended');
  });

  it('rejects a release without the number of a request that holds it or waits for it', async () => {
    const [holder, waiter] = [await newLease(n1), await newLease(n1)];
    const path = (lease: number) => `/locks/numbered?lease=${lease}`;
    await success(send(n1, `POST ${path(holder)}&request=3`));
    await failure(send(n1, `POST ${path(waiter)}&request=3&waitMs=1`), 409, 'lock-waiting');
    await success(send(n2, `DELETE /locks/other?lease=${holder}`));
    for (const lease of [waiter, holder]) {
      const release = `DELETE ${path(lease)}`;
      expect((await failure(send(n2, release), 400)).message).toContain('with request=3');
      expect(await success(send(n2, `${release}&request=3`))).toMatchObject({ existed: true });
      expect(await success(send(n2, release))).toMatchObject({ existed: false });
    }
  });

  it('refuses each kind of write with the token of a former holder', async () => {
    const { token } = await success<LockHolder>(
      send(n1, `POST /locks/fence?lease=${await newLease(n1)}`),
    );
    await success(send(n2, `PUT /kv/f?lock=fence&token=${token}`));
    await failure(send(n2, 'PUT /kv/f?lock=fence'), 400);
    await failure(send(n2, `PUT /locks/fence?token=${token}`, 'x'.repeat(4097)), 413);
    await success(send(n2, `PUT /locks/fence?token=${token}`, 'new'));
    expect(await success(n1.fetch('/locks?prefix=fe'))).toMatchObject({
      items: [{ token, value: 'new' }],
    });
    await success(send(n2, 'DELETE /lock-holders/fence'));
    for (const write of [
      'PUT /kv/f?',
      'PUT /kv?key=f&',
      'GET /set?key=f&value=&',
      'DELETE /kv/f?',
      'DELETE /kv?prefix=f&',
      'GET /remove?key=f&',
    ]) {
      await failure(send(n2, `${write}lock=fence&token=${token}`), 409, 'lock-lost');
    }
    const fenced = { type: 'remove', key: 'f', fence: { lock: 'fence', token } };
    expect(await batch(n2, [fenced])).toMatchObject([{ error: { code: 'lock-lost' } }]);
  });

  it.each([
    ['DELETE /locks/ends?lease=', 409, 'request-ended'],
    ['DELETE /leases/', 404, 'lease-not-found'],
  ])('answers its waiter after %s with %i, %s', async (end, status, code) => {
    await send(n1, `POST /locks/ends?waitMs=0&lease=${await newLease(n1)}`);
    const lease = await newLease(n1);
    const waiting = send(n2, `POST /locks/ends?lease=${lease}`);
    await queued(n1, 'ends', 1);
    await success(send(n1, `${end}${lease}`));
    await failure(waiting, status, code);
  });

  it('lists its first five waiters in order, and counts all', async () => {
    const lease = await newLease(n1);
    for (const request of [1, 2, 3, 4, 5, 6, 7]) {
      const path = `/locks/listed?lease=${lease}&request=${request}&waitMs=1`;
      await n1.fetch(path, { method: 'POST', body: `worker ${request}` });
    }
    expect(await success<Lock>(n2.fetch('/locks/listed'))).toMatchObject({
      waiters: 6,
      queue: [2, 3, 4, 5, 6].map((request) => ({ lease, request, value: `worker ${request}` })),
    });
  });

  it('sends its waiters away from a node that stops or has no leader', async () => {
    await using pair = await Cluster.start(HostedNode, 2, quickElections);
    const [stopping, left] = pair.nodes as [HostedNode, HostedNode];
    const line = `POST /locks/job?lease=${await eventually(() => newLease(left))}&request=`;
    await success(send(left, `${line}1`));
    const waiting = [send(stopping, `${line}2`), send(left, `${line}3`)];
    for (const node of pair.nodes) await queued(node, 'job', 2);
    await stopping.stop();
    for (const answer of waiting) {
      expect(await failure(answer, 503)).toMatchObject({ outcome: 'unknown', retryable: true });
    }
  });
});

it('leases survive a restart, and end at a restore and at a recovery', async () => {
  await using nodes = await Cluster.prepare(HostedNode, 2);
  const [old, blank] = nodes.nodes as [HostedNode, HostedNode];
  await old.start();
  await nodes.form([old]);
  const lease = await newLease(old);
  const { token } = await success<LockHolder>(send(old, `POST /locks/job?lease=${lease}`));
  const fenced = `PUT /kv/own?ttlMs=600000&lock=job&token=${token}`;
  await success(send(old, fenced));
  await success(send(old, `PUT /kv/bound?lease=${lease}`));
  await runOffline(blank, ['restore', await old.saveBackup()]);
  await old.stop();
  await old.start();
  await eventually(() => success(send(old, fenced)));
  await old.stop();
  await runOffline(old, ['recover', '--reason', 'a test']);

  for (const node of [blank, old]) {
    await node.start();
    await nodes.settled([node]);
    await failure(send(node, fenced), 409, 'lock-lost');
    await failure(send(node, `POST /leases/${lease}/renew`), 404);
    expect(await success(node.fetch('/kv?prefix='))).toMatchObject({
      items: [{ key: 'own', ttlMs: expect.any(Number) as number }],
    });
    const next = await success<LockHolder>(
      send(node, `POST /locks/job?lease=${await newLease(node)}`),
    );
    expect(next.token).toBeGreaterThan(token + 1_000_000);
  }
});
