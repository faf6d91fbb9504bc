import { readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { embed } from '@quorate/embed';
import { temporaryFolder, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { describe, expect, it, onTestFinished } from 'vitest';
import { commandsIn, paste } from './advice.js';
import { quorateAt } from './quorate.js';

/** An application that runs alone, without a server, in a directory whose name needs quotes. */
function application() {
  const folder = temporaryFolder(onTestFinished);
  const dir = join(folder, "the app's data");
  const lines: string[] = [];
  const print = (line: string) => void lines.push(line);
  const variables = { RAFT_VOLUME_DIR: dir };
  async function start() {
    const app = await embed({ variables, logger: { info: print, warn: print, error: print } });
    onTestFinished(() => app.close());
    await app.ready();
    return app;
  }
  return { folder, dir, variables, start, output: () => lines.join('\n') };
}

describe('a volume that is deleted under a running node', () => {
  it('stops writes, and the logged command saves the keys although every node is affected', async () => {
    const folder = temporaryFolder(onTestFinished);
    const tokens = join(folder, 'tokens');
    writeFileSync(
      tokens,
      'operator operator-token-0123456789abcdef012345678 admin\nreader reader-token-0123456789abcdef012345678 backups\n',
    );
    class GuardedNode extends HostedNode {
      override fetch(path: string, init?: RequestInit) {
        return super.fetch(path, {
          ...init,
          headers: { authorization: 'Bearer operator-token-0123456789abcdef012345678' },
        });
      }
    }
    await using cluster = await Cluster.start(GuardedNode, 3, { QUORATE_TOKENS_FILE: tokens });
    const n1 = cluster.nodes[0]!;
    await success(n1.fetch('/snapshot', { method: 'POST' }));
    await success(n1.fetch('/kv/a', { method: 'PUT', body: 'kept' }));

    for (const node of cluster.nodes) rmSync(node.volumeDir, { recursive: true });
    for (const node of cluster.nodes) {
      await until('the node logs a command', () => node.output.includes('--stale'));
      expect((await node.fetch('/health/ready')).status).toBe(503);
    }
    const write = await n1.fetch('/kv/a', { method: 'PUT', body: 'lost' });
    expect(await write.text()).toContain('storage-fault');
    const [save, restore] = commandsIn(n1.output).slice(-2);
    await paste(save!, folder, { QUORATE_TOKEN: 'reader-token-0123456789abcdef012345678' });

    await Promise.all(cluster.nodes.map((node) => node.stop()));
    await paste(`${restore} *.snapshot`, folder, n1.environment());
    await n1.start();
    await cluster.settled([n1]);
    expect(await (await n1.fetch('/kv/a')).text()).toBe('kept');
  });

  it('does not stop the other members, even if the node was their leader', async () => {
    await using cluster = await Cluster.start(HostedNode, 3, { RAFT_ELECTION_MS: '1000-2000' });
    const leader = await cluster.settled();
    rmSync(leader.volumeDir, { recursive: true });
    await until('the node notices', async () => (await leader.status()).storageFault === 'failed');
    expect(await cluster.settled()).not.toBe(leader);
    const urls = [leader, ...cluster.nodes].map(({ url }) => url).join();
    expect(await quorateAt(urls, ['set', 'a', '1'])).toMatchObject({ code: 0 });
    expect((await leader.status()).storageFault).toBe('failed');
  });

  it('can be saved with the logged command from an embedded node without a server', async () => {
    const { folder, dir, variables, start, output } = application();
    const app = await start();
    await app.db.set('a', 'kept');
    await app.node.snapshot();
    rmSync(dir, { recursive: true });
    const [save, restore] = await until('the node logs a command', () =>
      output().includes('mkdir') ? commandsIn(output()) : null,
    );
    expect(app.unreadiness).toContain('deleted or replaced');
    expect(readdirSync(folder)).toEqual([]);
    await paste(save!, folder);
    const [, file] = await until('it has saved', () => /entry \d+ in (.+)\. Copy/.exec(output()));
    await app.close();

    await paste(`${restore} "${file}"`, folder, variables);
    expect(await (await start()).db.get('a')).toBe('kept');
  });

  it('does not make `close` fail before the node has noticed', async () => {
    const { dir, start } = application();
    const app = await start();
    rmSync(dir, { recursive: true });
    await expect(app.close()).resolves.toBeUndefined();
  });
});

it('a node whose volume was moved away advises moving it back, which loses no write', async () => {
  const { folder, dir, start, output } = application();
  const app = await start();
  await app.node.snapshot();
  await app.db.set('a', 'kept');
  renameSync(dir, join(folder, 'moved'));
  await until('the node logs its advice', () => output().includes('mkdir'));
  expect(output()).toMatch(/move it back and restart.*empty volume/);
  expect(readdirSync(folder)).toEqual(['moved']);

  renameSync(join(folder, 'moved'), dir);
  await app.close();
  expect(await (await start()).db.get('a')).toBe('kept');
});

it('an emptied node without a member list regains its data and vote through `members add`', async () => {
  await using cluster = await Cluster.start(HostedNode, 3);
  const [n1, , n3] = cluster.nodes as [HostedNode, HostedNode, HostedNode];
  await success(n1.fetch('/kv/a', { method: 'PUT', body: 'kept' }));
  await n3.stop();
  rmSync(n3.volumeDir, { recursive: true });
  await n3.start();
  expect((await n3.status()).members).toEqual([]);
  const add = ['members', 'add', 'n3', `127.0.0.1:${n3.raftPort}`];
  expect(await quorateAt(n1.url, add)).toMatchObject({ code: 0 });
  await cluster.settled();
  expect(await (await n3.fetch('/kv/a')).text()).toBe('kept');
});

describe('the commands in the start error of the only node', () => {
  async function repairedAfterCorruptionIn(subfolder: string, extension: string) {
    const { folder, dir, start } = application();
    const app = await start();
    const { index } = await app.db.set('a', 'early-value');
    await app.node.snapshot();
    await app.db.set('a', 'late-value');
    await app.close();
    const name = readdirSync(join(dir, subfolder)).find((one) => one.endsWith(extension))!;
    const path = join(dir, subfolder, name);
    writeFileSync(path, readFileSync(path, 'latin1').replace('early-', 'EARLY-'), 'latin1');

    const message = await start().then(() => 'started', String);
    const [move, restore] = commandsIn(message);
    await paste(move!, folder);
    // A service manager restarts the node between the two commands.
    if (restore) await expect(start()).rejects.toThrow('No empty cluster is bootstrapped');
    const report = restore && (await paste(restore, folder));
    const value = await (await start()).db.get('a');
    const files = readdirSync(dir, { recursive: true, encoding: 'utf8' });
    expect(files).toContainEqual(expect.stringMatching(`^corrupt-.*${name}`));
    return { index, message, report, value };
  }

  it('restore the snapshot beside a corrupt log, and report its index', async () => {
    const { index, message, report, value } = await repairedAfterCorruptionIn('log', '.log');
    expect(value).toBe('early-value');
    for (const text of [message, report]) expect(text).toContain(`up to entry ${index},`);
  });

  it('lose nothing if the snapshot is corrupt and the log is complete', async () => {
    expect((await repairedAfterCorruptionIn('snapshots', '.snapshot')).value).toBe('late-value');
  });
});
