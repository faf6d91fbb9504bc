// The recorded files, and the releases that must have them. README.md says what each file holds.
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { previousRelease } from '@quorate/test-kit';

const minorOf = (version) => Number.parseInt(version.split('.')[1]);

export const isSince = (first, version) => minorOf(version) >= minorOf(first);

/** Each release from `first` to the previous one. The list is not read from the files, so that a missing file fails a test. */
export function releasesSince(first) {
  const length = minorOf(previousRelease.version) - minorOf(first) + 1;
  return Array.from({ length }, (_, i) => `0.${minorOf(first) + i}`);
}

export const pathOf = (name) => join(import.meta.dirname, name);

/** @returns the path of a recorded file */
export function recorded(name) {
  if (existsSync(pathOf(name))) return pathOf(name);
  throw new Error(`${pathOf(name)} is missing. Record it with \`npm run volumes\`.`);
}

/**
 * @param {string} name of the archive, without its extension
 * @param {string} folder
 */
export function unpack(name, folder) {
  execFileSync('tar', ['-xzf', recorded(`${name}.tar.gz`), '-C', folder]);
  return folder;
}

/** Needs GNU tar. */
export function pack(name, folder) {
  const anonymous = ['--owner=0', '--group=0', '--numeric-owner'];
  execFileSync('tar', ['-czf', pathOf(`${name}.tar.gz`), ...anonymous, '-C', folder, '.']);
}
