import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';
import { strayTextIn, volumeDirOf } from './volume-dir.js';

const home = '/home/ann';

it('~ at the start of the path means the home directory; other paths are unchanged', () => {
  expect(volumeDirOf('~/data', home)).toEqual({ path: '/home/ann/data', warning: null });
  expect(volumeDirOf('~', home).path).toBe('/home/ann');
  for (const path of ['data', '/data', './~/data', '~data']) {
    expect(volumeDirOf(path, home)).toEqual({ path, warning: null });
  }
});

function enterEmptyDirectory(): void {
  const dir = temporaryFolder(onTestFinished);
  const before = process.cwd();
  onTestFinished(() => process.chdir(before));
  process.chdir(dir);
}

it('an existing volume in a directory named ~ is used, with a warning', () => {
  enterEmptyDirectory();
  mkdirSync('~/data', { recursive: true });
  const { path, warning } = volumeDirOf('~/data', home);
  expect(path).toBe('~/data');
  expect(warning).toContain('/home/ann/data');
});

const spellings = ['data', 'data\r', 'data ', '"data"', "'data'", '"data"\r'];

it.each(spellings)('a volume in the directory %j is found however the value is written', (dir) => {
  enterEmptyDirectory();
  expect(volumeDirOf(dir)).toEqual({ path: 'data', warning: null });
  mkdirSync('data/lost+found', { recursive: true });
  mkdirSync(join(dir, 'snapshots'), { recursive: true });
  for (const given of [...spellings, 'data # why']) expect(volumeDirOf(given).path).toBe(dir);
});

it('of two volumes, the one with exactly the given name is used, and the warning names both', () => {
  enterEmptyDirectory();
  for (const dir of ['data', 'data\r']) mkdirSync(join(dir, 'snapshots'), { recursive: true });
  const { path, warning } = volumeDirOf('data\r');
  expect(path).toBe('data\r');
  expect(warning).toContain(String.raw`"data\r", not "data"`);
});

it.each(['${STATE}/data', 'data # why', '"data'])('a volume named %s gets a warning', (given) => {
  expect(volumeDirOf(given).warning).toContain("part of the directory's name");
});

it.each([
  ['data/undefined', 'undefined'],
  ['data/undefined-yet', null],
  ['$(POD_NAME)/data', '$(POD_NAME)'],
  ["'data", "'"],
  ["data'", "'"],
])('the stray text in the new path %j is %j', (path, stray) => {
  enterEmptyDirectory();
  expect(strayTextIn(path)).toBe(stray);
});
