import files from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { temporaryFolder } from '@quorate/test-kit';
import { spyOnSync } from '@quorate/test-kit/syncs';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { createFile } from '../src/backup-files.js';
import { newPlan } from '../src/init/plan.js';
import { nodeSettings, variableIn } from '../src/init/settings.js';
import { batchWord } from '../src/windows.js';

beforeEach(() => void vi.spyOn(process, 'platform', 'get').mockReturnValue('win32'));
afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

test.each([
  ['C:\\plain', 'C:\\plain'],
  ['', '""'],
  ['a&b', '"a&b"'],
  ['a=b', '"a=b"'],
  ['say "a&b"', '"say ""a&b"""'],
  ['C:\\a b\\', '"C:\\a b\\\\"'],
])('a batch file gets the argument %j as %s', (text, word) => {
  expect(batchWord(text)).toBe(word);
});

test('rejects an argument with a line break, at which cmd.exe would cut the command', () => {
  expect(() => batchWord('a\nb')).toThrow('line break');
});

/** Saves a backup in a folder whose sync fails with this code. */
async function saveDespite(code: string): Promise<string[]> {
  const folder = temporaryFolder(onTestFinished);
  const directory = await files.open(folder);
  spyOnSync('fsync').mockRejectedValue(Object.assign(new Error(code), { code }));
  vi.spyOn(files, 'open').mockResolvedValue(directory);
  syncBuiltinESMExports();
  await createFile(folder, () => Promise.resolve({ path: join(folder, 'backup') }));
  return files.readdir(folder);
}

test('on Windows, a backup is saved on a network drive, which cannot sync a folder', async () => {
  expect(await saveDespite('EISDIR')).toEqual(['backup']);
});

test('on Windows, a backup fails if the sync of its folder reports an I/O error', async () => {
  await expect(saveDespite('EIO')).rejects.toMatchObject({ code: 'EIO' });
});

test.each([
  ['localhost', 'volume'],
  ['db1.example.com', '/var/lib/quorate'],
])('on Windows, init gives a node on %s the volume %s', (host, volume) => {
  const plan = newPlan(`n1=${host}`, '', undefined);
  expect(variableIn(nodeSettings(plan.nodes[0]!, plan), 'RAFT_VOLUME_DIR')).toBe(volume);
});
