import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { KeyList, LeaseGranted } from '@quorate/contract';
import { eventually, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { describe, expect, it, onTestFinished } from 'vitest';
import { unpack } from './volumes/archives.mjs';
import { restore } from './volumes/restore.js';

/** The file `seen.json` of an archive: what the release itself responded. */
interface Seen {
  keys: { lease?: number; expires: boolean }[];
  leases: { id: number }[];
  locks: object[];
  /** Writes with an idempotency key or a session. */
  retries: { line: string; body?: string; headers: Record<string, string>; response: object }[];
}

const hold = { RAFT_HOLD_FEATURES: 'on' };
/** The recorded tokens are too short today. A rotation keeps their names, which own the leases. */
const rotated = (text: string) => text.replaceAll(/\w+-token-\d+/g, '$&-of-a-later-release');
const operator = { authorization: 'Bearer root-token-0123456789' };

function send(
  node: HostedNode,
  line: string,
  body?: string,
  headers: Record<string, string> = operator,
) {
  const [method, path] = line.split(' ') as [string, string];
  const sent = Object.entries(headers).map(([name, value]) => [name, rotated(value)] as const);
  return node.fetch(path, { method, headers: Object.fromEntries(sent), body: body ?? null });
}

async function prepare(size: number) {
  const cluster = await Cluster.prepare(HostedNode, size);
  onTestFinished(() => cluster[Symbol.asyncDispose]());
  return { cluster, n1: cluster.nodes[0]! };
}

async function open(name: string, source: string, env = {}) {
  const { n1: node } = await prepare(1);
  const folder = unpack(`node/${name}`, dirname(node.volumeDir));
  const [volumeDir, tokens] = [join(folder, 'volume'), join(folder, 'tokens')];
  if (source === 'backup') {
    rmSync(volumeDir, { recursive: true });
    await restore(`node/${name}`, volumeDir, `127.0.0.1:${node.raftPort}`);
  }
  const access = existsSync(tokens) && { QUORATE_TOKENS_FILE: tokens };
  if (access) writeFileSync(tokens, rotated(readFileSync(tokens, 'utf8')));
  await node.start({ RAFT_VOLUME_DIR: volumeDir, ...access, ...env });
  await eventually(() => success(send(node, 'GET /kv?prefix=')));
  return { node, seen: JSON.parse(readFileSync(join(folder, 'seen.json'), 'utf8')) as Seen };
}

async function expectContent(node: HostedNode, seen: Seen, source: string) {
  // A restore revokes all leases.
  const { keys, leases, locks } =
    source === 'backup'
      ? { keys: seen.keys.filter(({ lease }) => lease === undefined), leases: [], locks: [] }
      : seen;
  const { items } = await success<KeyList>(send(node, 'GET /kv?prefix='));
  expect(
    items.map(({ ttlMs, ...key }) => ({ ...key, expires: ttlMs !== undefined })),
  ).toMatchObject(keys);
  expect(await success(send(node, 'GET /locks'))).toMatchObject({ items: locks });
  const listed = await success<{ items: unknown[] }>(send(node, 'GET /leases'));
  expect(listed.items).toHaveLength(leases.length);
  for (const lease of leases) {
    expect(await success(send(node, `GET /leases/${lease.id}`))).toMatchObject(lease);
  }
}

async function expectLocksWork(node: HostedNode) {
  const lease = await success<LeaseGranted>(send(node, 'POST /leases?ttlMs=60000'));
  await success(send(node, `POST /locks/new?lease=${lease.id}`));
}

describe.each(['volume', 'backup'])('the %s of a node', (source) => {
  it.each(['0.1a', '0.1b', '0.1c', '0.2', '0.3'])(
    'of %s has all its data, enables all features, and gives each retry its first response',
    async (version) => {
      const { node, seen } = await open(version, source);
      // The newest feature. With the others, a retry is encoded differently than its first attempt was.
      await eventually(() => success(send(node, 'PUT /limits?prefix=cache/&size=1MiB')));
      for (const { line, body, headers, response } of seen.retries) {
        expect(await success(send(node, line, body, headers)), line).toMatchObject(response);
      }
      await expectContent(node, seen, source);
      await expectLocksWork(node);
    },
  );

  it('of 0.1c with held features serves reads, plain writes and locks, and rejects newer calls', async () => {
    const { node, seen } = await open('0.1c', source, hold);
    await expectContent(node, seen, source);
    await success(send(node, 'PUT /kv/new', 'plain'));
    await expectLocksWork(node);
    await failure(
      send(node, 'PUT /kv/new', '', { ...operator, 'if-match': '*' }),
      503,
      'older-member',
    );
    await failure(send(node, 'POST /touch/new?ttlMs=1000'), 503, 'older-member');
  });
});

it.each([
  ['a full store had no reserve for leases, and an eviction left no mark', '0.1c-full'],
  ['a lease ended only after the keys that had expired before it', '0.1c-expiry'],
  ['a recovery revoked the leases', '0.1c-recovered'],
  ['`touch` was logged as JSON', '0.2-upgraded'],
])('an old log is replayed by its own rules: %s', async (_, name) => {
  const { node, seen } = await open(name, 'volume');
  await expectContent(node, seen, 'volume');
  for (const { id } of seen.leases) {
    const release = send(node, `DELETE /locks/other?lease=${id}`);
    const released = await success<{ lastEviction?: number }>(release);
    expect(released.lastEviction ?? 0).toBe(0);
  }
});

it('a volume of 0.4 gets a new feature only when RAFT_HOLD_FEATURES is removed from the last member', async () => {
  const { cluster, n1 } = await prepare(3);
  const [, n2, n3] = cluster.nodes as [HostedNode, HostedNode, HostedNode];
  mkdirSync(n1.volumeDir);
  unpack('0.4', n1.volumeDir);
  await Promise.all([n1.start(hold), n2.start(), n3.start()]);
  await cluster.form();
  await cluster.makeLeader(n2);
  const setLimit = () => send(n2, 'PUT /limits?prefix=cache/&size=1MiB');
  expect(await failure(setLimit(), 503, 'older-member')).toMatchObject({
    outcome: 'not-applied',
    message: expect.stringMatching(/RAFT_HOLD_FEATURES.* from n1,/) as string,
  });
  expect((await n1.status()).heldFeatures).toEqual(['prefix-limits']);
  await until('n1 logs the held feature', () => n1.output.includes('holds back prefix-limits'));

  await n1.stop();
  await n1.start();
  await eventually(() => success(setLimit()));
});
