import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type {
  BatchAnswer,
  LeaseGranted,
  LockHolder,
  SessionOpened,
  Written,
} from '@quorate/contract';
import { temporaryFolder } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { send } from './coordination-requests.js';

/** Both teams may use the same keys, so only the names keep them apart. */
const tokens = `
writer:shared/ ann-token-of-spring-0123456789abcdef ann
writer:shared/ ann-token-of-summer-0123456789abcdef ann
writer:shared/ bob-token-of-spring-0123456789abcdef bob
operator operator-token-0001-0123456789abcdef root
writer app-token-0123456789abcdef012345678 app
`;

class GuardedNode extends HostedNode {
  override fetch(path: string, init: RequestInit = {}): Promise<Response> {
    const headers = init.headers ?? {
      authorization: 'Bearer operator-token-0001-0123456789abcdef',
    };
    return super.fetch(path, { ...init, headers });
  }
}

const dir = temporaryFolder(afterAll);
let cluster: Cluster<GuardedNode>;
let follower: GuardedNode;

beforeAll(async () => {
  writeFileSync(join(dir, 'tokens'), tokens);
  cluster = await Cluster.start(GuardedNode, 2, { QUORATE_TOKENS_FILE: join(dir, 'tokens') });
  follower = cluster.nodes[1]!;
});

afterAll(() => cluster[Symbol.asyncDispose]());

const sender =
  (token: string) =>
  (line: string, body: string | object | null = null, headers = {}) =>
    send(follower, line, body, { authorization: `Bearer ${token}`, ...headers });
type Sender = ReturnType<typeof sender>;
const ann = sender('ann-token-of-spring-0123456789abcdef');
const rotated = sender('ann-token-of-summer-0123456789abcdef');
const bob = sender('bob-token-of-spring-0123456789abcdef');
const root = sender('operator-token-0001-0123456789abcdef');
const app = sender('app-token-0123456789abcdef012345678');

const leaseOf = async (who: Sender) =>
  (await success<LeaseGranted>(who('POST /leases?ttlMs=600000'))).id;
const batchOf = async (who: Sender, ...operations: object[]) =>
  (await success<BatchAnswer>(who('POST /batch', { operations }))).results;
const lock = async (who: Sender, name: string, lease: number) =>
  (await success<LockHolder>(who(`POST /locks/${name}?lease=${lease}`))).token;

it.each([
  ['another team', bob],
  ['a token without limits', root],
  ['no name', app],
])('no route lets a scoped token use a lease of %s', async (_, other) => {
  const lease = await leaseOf(other);
  const [key, name] = ['shared/key', `shared/lock-${lease}`];
  const token = await lock(other, name, lease);
  const { index } = await success<Written>(ann(`PUT /kv/${key}`, 'old'));
  const writes = [
    { type: 'set', key, value: '', lease },
    { type: 'touch', key, lease },
  ];
  const txns = [...writes, { type: 'increment', key, lease }].flatMap((write) => [
    { then: [write] },
    { else: [write] },
  ]);

  for (const line of [
    `GET /leases/${lease}`,
    `POST /leases/${lease}/renew`,
    `DELETE /leases/${lease}`,
    `PUT /kv/${key}?lease=${lease}`,
    `PUT /kv?key=${key}&lease=${lease}`,
    `POST /set?key=${key}&value=v&lease=${lease}`,
    `POST /touch/${key}?lease=${lease}`,
    `POST /touch?key=${key}&lease=${lease}`,
    ...[`/locks/${name}?`, `/locks?name=${name}&`].flatMap((path) => [
      `PUT ${path}token=${token}`,
      `DELETE ${path}lease=${lease}`,
    ]),
  ]) {
    await failure(ann(line), 403, 'outside-limits');
  }
  for (const path of [`/locks/${name}?`, `/locks?name=${name}&`]) {
    await failure(ann(`POST ${path}lease=${lease}`), 404, 'lease-not-found');
  }
  await failure(ann(`DELETE /lock-holders/${name}`), 403);
  for (const txn of txns) await failure(ann('POST /txn', txn), 403, 'outside-limits');
  const operations = [...writes, ...txns.map((txn) => ({ type: 'txn', ...txn }))];
  expect(await batchOf(ann, ...operations)).toMatchObject(operations.map(() => ({ status: 403 })));

  const own = await leaseOf(ann);
  const renewed = await success(ann('POST /leases/renew', { ids: [lease, own] }));
  expect(renewed).toMatchObject({ items: [{ id: own }] });
  const listed = await success(ann(`GET /leases?after=${lease - 1}&limit=1`));
  expect(listed).toMatchObject({ items: [{ id: own, owner: 'ann' }], next: null });
  expect(await success(root(`GET /leases/${lease}`))).toMatchObject({ keys: [], locks: [name] });
  expect(await batchOf(ann, { type: 'get', key })).toMatchObject([{ index }]);
});

it('a new token with the same name keeps the leases, locks, sessions and idempotency keys', async () => {
  const lease = await leaseOf(ann);
  const token = await lock(ann, 'shared/kept', lease);
  const { id } = await success<SessionOpened>(ann('POST /sessions'));
  const write = { type: 'set', key: 'shared/kept', value: '', lease };
  const writes = [
    { ...write, session: { id, sequence: 1 } },
    { ...write, idempotencyKey: 'kept' },
  ];
  const first = await batchOf(ann, ...writes);
  expect(first.filter((result) => 'error' in result)).toEqual([]);

  await success(rotated(`POST /leases/${lease}/renew`));
  await success(rotated(`PUT /locks/shared/kept?token=${token}`, 'new'));
  expect(await success(bob('GET /locks/shared/kept'))).toMatchObject({ owner: 'ann' });
  expect(await success(rotated(`DELETE /leases/${lease}`))).toMatchObject({ existed: true });
  // The end of the lease does not hide that these writes were applied.
  expect(await batchOf(rotated, ...writes)).toEqual(first);
  expect((await rotated(`DELETE /sessions/${id}`)).status).toBe(204);
});

it('a scoped token can neither use, advance nor close the session of another name', async () => {
  const { id } = await success<SessionOpened>(bob('POST /sessions'));
  const write = (sequence: number) => ({
    type: 'txn',
    then: [{ type: 'increment', key: 'shared/in-session' }],
    session: { id, sequence },
  });
  const first = await batchOf(bob, write(1));
  for (const sequence of [1, 9]) {
    expect(await batchOf(ann, write(sequence))).toMatchObject([
      { error: { code: 'session-expired', outcome: 'not-applied' } },
    ]);
  }
  await failure(ann(`DELETE /sessions/${id}`), 403, 'outside-limits');
  expect(await batchOf(bob, write(1))).toEqual(first);
});

it('the same idempotency key is applied once for each limited name, and once for all others', async () => {
  const txn = { then: [{ type: 'increment', key: 'shared/count' }] };
  const sums = [];
  for (const who of [ann, bob, root, ann, bob, app]) {
    const answer = who('POST /txn', txn, { 'idempotency-key': 'k'.repeat(255) });
    sums.push((await success<{ results: [{ value: number }] }>(answer)).results[0].value);
  }
  expect(sums).toEqual([1, 2, 3, 1, 2, 3]);
});

it('the audit names both sides when a lease or lock of another name is ended, and nothing else', async () => {
  const start = follower.output.length;
  const [own, foreign] = [await leaseOf(root), await leaseOf(ann)];
  for (const [who, lease] of [
    [root, own],
    [ann, foreign],
    [root, foreign],
  ] as const) {
    await lock(who, 'shared/job', lease);
    await success(who(`DELETE /locks?name=shared/job&lease=${lease}`));
  }
  await success(root(`DELETE /locks/shared/free?lease=${foreign}`));
  await lock(ann, 'shared/job', foreign);
  await success(root('DELETE /lock-holders/shared/job'));
  await success(root(`DELETE /leases/${own}`));
  expect(await success(app(`DELETE /leases/${foreign}`))).not.toHaveProperty('owner');

  const lines = follower.output.slice(start).matchAll(/AUDIT n2 +(.+) at \S+: (.+)/g);
  expect(Array.from(lines, ([, who, what]) => `${who}: ${what}`)).toEqual([
    expect.stringMatching(/^root: DELETE \/locks\?name=shared\/job&.* \(owner: ann\): done$/),
    'root: DELETE /lock-holders/shared/job (owner: ann): done',
    `app: DELETE /leases/${foreign} (owner: ann): done`,
  ]);
});
