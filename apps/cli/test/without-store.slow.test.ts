import { createReadStream, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { nodeKinds } from '@quorate/contract';
import { embed } from '@quorate/embed';
import {
  fileLog,
  fileSnapshots,
  inMemory,
  memoryNetwork,
  RaftNode,
  readBackup,
} from '@quorate/raft';
import { temporaryFolder } from '@quorate/test-kit';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { paste } from './advice.js';
import { logger, startCustomCluster, Texts } from './custom-cluster.js';
import { containing } from './fixtures.js';
import { quorateAt } from './quorate.js';

/** A backup of the cluster below, after the command `12A`. */
const recorded = fileURLToPath(new URL('exports/custom-0.18.snapshot', import.meta.url));
const folder = temporaryFolder(afterAll);
const { urls, quorate, add, close } = await startCustomCluster(() => new Texts());
afterAll(close);
await add('12A');

it('`status` finds all members, and has no column for keys or the quota', async () => {
  const { code, output } = await quorate('status');
  expect(code).toBe(0);
  expect(output).toMatch(/^NODE +ROLE +TERM +COMMITTED +APPLIED +ADDRESS\n/);
  for (const url of urls) {
    expect(output).toMatch(new RegExp(`(leader|follower)( +\\d+){3} +${url}\n`));
  }
});

it.each(['health', 'health --writes', 'transfer'])('`%s` succeeds', async (line) => {
  expect(await quorate(line)).toMatchObject({ code: 0 });
});

it('`snapshot` saves a backup that `verify` accepts', async () => {
  const file = join(folder, 'seats.snapshot');
  expect(await quorate(`snapshot ${file}`)).toMatchObject({ code: 0 });
  const { output } = await quorate(`verify ${file} --json`);
  expect(JSON.parse(output)).toMatchObject({ keys: 0, hasStore: false });
});

it('`snapshot --record` fails before it saves anything', async () => {
  const dir = temporaryFolder(onTestFinished);
  const errors = containing('has no key-value store');
  expect(await quorate(`snapshot ${dir}/new --record`)).toMatchObject({ code: 1, errors });
  expect(readdirSync(dir)).toEqual([]);
});

it.each([
  'get a',
  'set a b',
  'remove a',
  'list',
  'watch',
  'export',
  'usage',
  'increment a',
  'limit list',
  'leases',
  'locks',
  'lock a -- true',
  'queues',
])('`%s` names the missing store, and does not report a missing key', async (line) => {
  const outcome = await quorateAt(urls[0]!, line.split(' '));
  expect(outcome).toMatchObject({ code: 1, errors: containing('has no key-value store') });
});

it('a backup of 0.18 is verified by its checksums, and has no keys to export', async () => {
  const output = containing('checked only by its checksums');
  expect(await quorate(`verify ${recorded}`)).toMatchObject({ code: 0, output });
  const errors = containing('without the key-value store');
  expect(await quorate(`export --from ${recorded}`)).toMatchObject({ code: 1, errors });
});

it('`restore` gives a new node the state of a backup of 0.18', async () => {
  const cwd = temporaryFolder(onTestFinished);
  const [dir, address] = [join(cwd, 'n1'), '127.0.0.1:9000'];
  await paste(`quorate restore '${recorded}'`, cwd, { RAFT_NODE_ID: 'n1', RAFT_VOLUME_DIR: dir });
  const stateMachine = new Texts();
  await using node = await RaftNode.open({
    id: 'n1',
    stateMachine,
    log: fileLog({ dir }),
    snapshots: fileSnapshots({ dir: join(dir, 'snapshots') }),
    transport: memoryNetwork().transport(address),
    foundingWaitMs: 0,
  });
  expect(await node.read(() => stateMachine.all, { timeoutMs: 100_000 })).toEqual(['12A']);
});

async function chunksOf(backup: AsyncIterable<Uint8Array>): Promise<Uint8Array[]> {
  const chunks: Uint8Array[] = [];
  const write = (chunk: Uint8Array) => void chunks.push(Buffer.from(chunk));
  await readBackup(backup, { write, finish: () => undefined });
  return chunks;
}

/** Verifies a backup with these chunks, whose only member has announced this kind or none. */
async function verifyAs(quorateKind: string | null, chunks: readonly Uint8Array[]) {
  const stateMachine = Object.assign(new Texts(), { snapshot: () => chunks });
  await using node = await RaftNode.open({
    ...inMemory(),
    stateMachine,
    attributes: quorateKind === null ? {} : { quorateKind },
  });
  await node.propose(Buffer.from('12A'));
  const backup = await buffer(node.exportSnapshot());
  return await quorateAt(urls[0]!, ['verify', '-'], backup);
}

it('`verify` rejects a backup of the store that it cannot decode', async () => {
  expect(await verifyAs(nodeKinds.store, [Buffer.from('12A')])).toMatchObject({ code: 1 });
});

it('`verify` accepts the backup of a node without a server, which announces no kind', async () => {
  expect(await verifyAs(null, [Buffer.from('12A')])).toMatchObject({ code: 0 });
});

it("`verify` rejects a store's incomplete backup, also if no member announces its kind", async () => {
  const [header] = await chunksOf(
    createReadStream(new URL('exports/released.snapshot', import.meta.url)),
  );
  expect(await verifyAs(null, [header!])).toMatchObject({ code: 1 });
});

it('`verify` counts the keys of a store, although a member still has its former kind', async () => {
  await using app = await embed({ inMemory: true, logger });
  await app.db.set('a', 'b');
  const chunks = await chunksOf(app.node.exportSnapshot());
  expect((await verifyAs(nodeKinds.custom, chunks)).output).toContain('1 key,');
});

it('`verify` decodes the typed state of a cluster without the store, and counts no keys', async () => {
  const backup = createReadStream(new URL('exports/replicate.snapshot', import.meta.url));
  const { output } = await verifyAs(nodeKinds.custom, await chunksOf(backup));
  expect(output).toContain('complete backup: a state without a name,');
});
