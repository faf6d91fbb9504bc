import {
  constants,
  readdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  statSync,
} from 'node:fs';
import { readlink } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { temporaryFolder } from '@quorate/test-kit';
import { spyOnSync } from '@quorate/test-kit/syncs';
import { describe, expect, onTestFinished, test } from 'vitest';
import { noConfiguration } from '../core/configuration.js';
import { fileLog, fileSnapshots } from './disk-stores.js';

const meta = { index: 1, term: 1, configuration: noConfiguration };

/** Real stores. `synced` has what each sync has covered: the size of a file, or the names in a directory. */
async function watchedVolume() {
  const root = realpathSync(temporaryFolder(onTestFinished));
  const synced: [path: string, content: number | string[]][] = [];
  const watch = (name: 'fsync' | 'fdatasync') => {
    const spy = spyOnSync(name);
    const original = spy.getMockImplementation()!;
    return spy.mockImplementation(async (fd) => {
      const path = readlinkSync(`/proc/self/fd/${fd}`);
      const stats = statSync(path);
      const content = stats.isDirectory() ? readdirSync(path) : stats.size;
      await original(fd);
      synced.push([relative(root, path), content]);
    });
  };
  const spies = { fsync: watch('fsync'), fdatasync: watch('fdatasync') };
  const log = fileLog({ dir: join(root, 'data/n1') });
  const snapshots = fileSnapshots({ dir: join(root, 'snapshots') });
  await snapshots.open((await log.open('n1')).identity);
  for (const store of [log, snapshots]) onTestFinished(() => store.close());
  return { root, log, snapshots, synced, spies };
}

// The crash tests use simulated files. These tests show that real files make the system calls on which that model relies.
describe.runIf(process.platform === 'linux')('on a real disk', () => {
  test('a log segment is open only with O_DSYNC', async () => {
    const { root } = await watchedVolume();
    const flags = new Set<number>();
    for (const fd of readdirSync('/proc/self/fd')) {
      const path = await readlink(`/proc/self/fd/${fd}`).catch(() => '');
      if (!path.startsWith(root) || !path.endsWith('.log')) continue;
      const [, octal] = /flags:\s*(\d+)/.exec(readFileSync(`/proc/self/fdinfo/${fd}`, 'utf8'))!;
      flags.add(Number.parseInt(octal!, 8) & constants.O_DSYNC);
    }
    expect([...flags]).toEqual([constants.O_DSYNC]);
  });

  test('each directory on the path to a new segment is synced', async () => {
    const { synced } = await watchedVolume();
    const path = ['data', 'n1', 'log', '00000001.log'];
    for (const [depth, name] of path.entries()) {
      expect(synced).toContainEqual([
        path.slice(0, depth).join('/'),
        expect.arrayContaining([name]),
      ]);
    }
  });

  test('a whole snapshot is synced before its rename, and its directory afterwards', async () => {
    const { root, snapshots, synced } = await watchedVolume();
    const { bytes } = await snapshots.save(meta, [Buffer.alloc(1000)]);
    const dir = join(root, 'snapshots');
    const name = readdirSync(dir).find((one) => statSync(join(dir, one)).size === bytes)!;
    const at = synced.findIndex(([, size]) => size === bytes);
    expect(synced[at]).toEqual([expect.not.stringMatching(`${name}$`), bytes]);
    expect(synced.slice(at)).toContainEqual(['snapshots', expect.arrayContaining([name])]);
  });

  test.each(['fsync', 'fdatasync'] as const)(
    'a failed %s fails a snapshot and an identity change',
    async (name) => {
      const { log, snapshots, spies } = await watchedVolume();
      spies[name].mockRejectedValue(new Error('EIO'));
      await expect(snapshots.save(meta, [Buffer.alloc(1)])).rejects.toThrow('EIO');
      await expect(log.adopt('c1')).rejects.toThrow('EIO');
    },
  );
});
