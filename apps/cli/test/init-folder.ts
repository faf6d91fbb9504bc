import { createPrivateKey, X509Certificate } from 'node:crypto';
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@quorate/test-kit';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished } from 'vitest';
import { quorateAt } from './quorate.js';

/** The folder of `quorate init` in the running test. */
export let dir: string;

const oddName = "it's a $cluster";

/** For `beforeEach`. */
export function useFolder(): void {
  dir = join(temporaryFolder(onTestFinished), oddName);
}

/** Gives each test of a block the folder of `--members`. It is a copy, because certificates take long to make. */
export function useMembers(members: string): void {
  const [place, original] = [temporaryFolder(afterAll), temporaryFolder(afterAll)];
  // The links and client.sh have the path of the folder, so each copy has that path, too.
  const copy = { recursive: true, verbatimSymlinks: true };
  beforeAll(async () => {
    dir = join(place, oddName);
    await init('--members', members);
    cpSync(place, original, copy);
  });
  beforeEach(() => {
    rmSync(place, { recursive: true });
    cpSync(original, place, copy);
  });
}

export const init = (...args: string[]) =>
  quorateAt('unused.invalid', ['init', '--dir', dir, ...args]);
export const pathOf = (name: string) => join(dir, name);
export const textOf = (name: string) => readFileSync(pathOf(name), 'utf8');

/** A folder in the place of a temporary file makes the run fail there. */
export async function interrupt(file: string, ...args: string[]) {
  const obstacle = pathOf(file.replace(/[^/]+$/, '.$&.partial'));
  mkdirSync(obstacle, { recursive: true });
  expect((await init(...args)).code).toBe(5);
  rmSync(obstacle, { recursive: true });
}

/** The text of each file, by its name. */
export function allFiles(): Record<string, string> {
  const names = readdirSync(dir, { recursive: true, encoding: 'utf8' });
  const files = names.filter((name) => statSync(pathOf(name)).isFile());
  return Object.fromEntries(files.map((name) => [name, textOf(name)]));
}

export function certificateOf(id: string): X509Certificate {
  const certificate = new X509Certificate(textOf(`${id}/${id}.pem`));
  expect(certificate.verify(new X509Certificate(textOf('ca.pem')).publicKey)).toBe(true);
  expect(certificate.checkPrivateKey(createPrivateKey(textOf(`${id}/${id}.key`)))).toBe(true);
  expect(certificate.checkHost(id)).toBe(id);
  return certificate;
}
