import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { spyOnSync } from '@quorate/test-kit/syncs';
import { expect, onTestFinished, test } from 'vitest';
import { diskFiles } from './disk-files.js';

async function newDirectory(): Promise<string> {
  const dir = await mkdtemp(join(tmpdir(), 'quorate-files-'));
  onTestFinished(() => rm(dir, { recursive: true }));
  return dir;
}

test('closes a file only after its write in flight has ended', async () => {
  const file = await diskFiles.create(join(await newDirectory(), 'a'));
  const ended: string[] = [];
  await Promise.all([
    file.write(Buffer.alloc(8 * 1024 * 1024), 0).then(() => ended.push('write')),
    file.close().then(() => ended.push('close')),
  ]);
  expect(ended).toEqual(['write', 'close']);
});

test('keeps the descriptor open until each sync in flight has ended, not only the latest', async () => {
  const file = await diskFiles.create(join(await newDirectory(), 'a'));
  const ends: (() => void)[] = [];
  spyOnSync('fdatasync').mockImplementationOnce(() => new Promise((end) => ends.push(end)));
  const [first, second, closing] = [file.datasync(), file.datasync(), file.close()];
  await second;
  await setImmediate();
  await expect(file.size()).resolves.toBe(0);
  ends[0]!();
  await Promise.all([first, closing]);
  await expect(file.size()).rejects.toThrow('closed');
});

test('rejects a write or sync of a closed file, even if another file has its descriptor now', async () => {
  const dir = await newDirectory();
  const closed = await diskFiles.create(join(dir, 'a'));
  await closed.close();
  const next = await diskFiles.create(join(dir, 'b'));
  onTestFinished(() => next.close());
  await expect(closed.write(Buffer.from('x'), 0)).rejects.toThrow('fd');
  await expect(closed.datasync()).rejects.toThrow('fd');
  expect(await next.size()).toBe(0);
});

test('nodes that start together can create their volumes below the same missing directories', async () => {
  const parent = join(await newDirectory(), 'a', 'b', 'c');
  const ids = ['n1', 'n2', 'n3'];
  await Promise.all(ids.map((id) => diskFiles.makeDirectory(join(parent, id))));
  expect((await readdir(parent)).sort()).toEqual(ids);
});
