import files from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { temporaryFolder } from '@quorate/test-kit';
import { spyOnSync } from '@quorate/test-kit/syncs';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { realTime } from '../../platform.js';
import { diskFiles } from './disk-files.js';

const systemError = (code: string) => Object.assign(new Error(code), { code });
const pretend = (system: NodeJS.Platform) =>
  vi.spyOn(process, 'platform', 'get').mockReturnValue(system);

/** Replaces a function of the file system, also for the modules that have imported it. */
function spyOn<Name extends 'open' | 'rename' | 'unlink'>(name: Name) {
  const spy = vi.spyOn(files, name);
  syncBuiltinESMExports();
  return spy;
}

let dir: string;

beforeEach(async () => {
  dir = temporaryFolder(onTestFinished);
  await files.writeFile(join(dir, 'a'), '');
  pretend('win32');
  vi.spyOn(realTime, 'setTimeout').mockImplementation((fire) => setTimeout(fire));
});

afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

test.each(['EPERM', 'EACCES', 'EBUSY'])(
  'on Windows, retries a rename and a removal after %s',
  async (code) => {
    const calls = [spyOn('rename'), spyOn('unlink')];
    for (const call of calls) call.mockRejectedValueOnce(systemError(code));
    await diskFiles.rename(join(dir, 'a'), join(dir, 'b'));
    await diskFiles.remove(join(dir, 'b'));
    expect(await files.readdir(dir)).toEqual([]);
    for (const call of calls) expect(call).toHaveBeenCalledTimes(2);
  },
);

test('on Windows, a removal fails if the file stays open', async () => {
  spyOn('unlink').mockRejectedValue(systemError('EBUSY'));
  await expect(diskFiles.remove(join(dir, 'a'))).rejects.toThrow('EBUSY');
});

test.each([
  ['win32', 'ENOSPC'],
  ['linux', 'EPERM'],
] as const)('on %s, does not retry a removal after %s', async (system, code) => {
  pretend(system);
  spyOn('unlink').mockRejectedValueOnce(systemError(code));
  await expect(diskFiles.remove(join(dir, 'a'))).rejects.toThrow(code);
});

test('on Windows, syncs a directory with write access, and neither retries nor hides a failure', async () => {
  const handle = await files.open(dir);
  const sync = spyOnSync('fsync').mockRejectedValueOnce(systemError('EPERM'));
  const open = spyOn('open').mockResolvedValue(handle);
  await expect(diskFiles.syncDirectory(dir)).rejects.toThrow('EPERM');
  expect(open).toHaveBeenCalledWith(dir, 'r+');
  expect(sync).toHaveBeenCalledOnce();
});

test('on Windows, does not report a new directory as durable if its parent cannot be synced', async () => {
  spyOn('open').mockRejectedValue(systemError('EPERM'));
  await expect(diskFiles.makeDirectory(join(dir, 'volume'))).rejects.toThrow(
    'may not survive a power failure',
  );
});

test('on Windows, rejects a volume on a network drive, and names the cause', async () => {
  const handle = await files.open(dir);
  spyOnSync('fsync').mockRejectedValue(systemError('EISDIR'));
  spyOn('open').mockResolvedValue(handle);
  await expect(diskFiles.makeDirectory(join(dir, 'volume'))).rejects.toThrow(
    /cannot sync a directory.*network drive.*local disk/,
  );
});
