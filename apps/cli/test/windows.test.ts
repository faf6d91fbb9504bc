import { join } from 'node:path';
import { temporaryFolder } from '@quorate/test-kit';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { createFile } from '../src/backup-files.js';
import { newPlan } from '../src/init/plan.js';
import { nodeSettings, variableIn } from '../src/init/settings.js';
import { batchWord } from '../src/windows.js';

beforeEach(() => void vi.spyOn(process, 'platform', 'get').mockReturnValue('win32'));
afterEach(() => void vi.restoreAllMocks());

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

test('on Windows, a backup fails if its folder cannot be synced', async () => {
  const folder = temporaryFolder(onTestFinished);
  const fill = () => Promise.resolve({ path: join(folder, 'backup') });
  // The system that runs this test rejects write access to a directory.
  await expect(createFile(folder, fill)).rejects.toMatchObject({ code: 'EISDIR' });
});

test.each([
  ['localhost', 'volume'],
  ['db1.example.com', '/var/lib/quorate'],
])('on Windows, init gives a node on %s the volume %s', (host, volume) => {
  const plan = newPlan(`n1=${host}`, '', undefined);
  expect(variableIn(nodeSettings(plan.nodes[0]!, plan), 'RAFT_VOLUME_DIR')).toBe(volume);
});
