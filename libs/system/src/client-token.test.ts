import { symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { inspect } from 'node:util';
import { temporaryFolder } from '@quorate/test-kit';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { clientToken, followedToken } from './client-token.js';

afterEach(() => void vi.unstubAllEnvs());

function fileWith(text: string): string {
  const dir = temporaryFolder(onTestFinished);
  const file = join(dir, 'token.txt');
  writeFileSync(file, text);
  return file;
}

it('reads the token from a file or from QUORATE_TOKEN', () => {
  vi.stubEnv('QUORATE_TOKEN', undefined);
  expect(clientToken(undefined)).toBeNull();
  vi.stubEnv('QUORATE_TOKEN', '77aa');
  expect(clientToken(undefined)).toBe('77aa');
  expect(clientToken(fileWith('\uFEFF3f9c\r\n'))).toBe('3f9c');
});

it.each(['', 'operator 3f9c alice'])('refuses a file with %j, and does not repeat it', (text) => {
  const read = () => clientToken(fileWith(text));
  expect(read).toThrow('must contain only a token');
  expect(read).not.toThrow('3f9c');
});

it('says that a file is empty', () => {
  expect(() => clientToken(fileWith('\n'))).toThrow('is empty');
});

it('finds a file below ~, and names the option of one that is missing', () => {
  vi.stubEnv('HOME', dirname(fileWith('3f9c')));
  expect(clientToken('~/token.txt')).toBe('3f9c');
  expect(() => clientToken('~/other.txt')).toThrow('--token-file cannot be read: ENOENT');
});

it.each(['3f9c', '3f9c'.repeat(12), 'operator 3f9c alice', '-----BEGIN PRIVATE KEY-----\n3f9c'])(
  'neither the error nor its cause repeats %j, given in the place of a path',
  (secret) => {
    expect(() => clientToken(secret)).toThrow('must be the path of a readable file');
    const revealsSecret = (error: unknown) => inspect(error).includes('3f9c');
    expect(() => clientToken(secret)).not.toThrow(expect.toSatisfy(revealsSecret) as Error);
  },
);

it('a followed token is the latest valid one of its file', () => {
  const file = fileWith('old');
  const token = followedToken(file) as () => string;
  const seen = ['new\n', ''].map((text) => {
    writeFileSync(file, text);
    return token();
  });
  expect(seen).toEqual(['new', 'new']);
});

it('says that a link was copied without its file', () => {
  const link = join(dirname(fileWith('')), 'link');
  symlinkSync('/on/another/machine', link);
  expect(() => clientToken(link)).toThrow('is a link to a missing file');
});

it('says to leave out Bearer', () => {
  vi.stubEnv('QUORATE_TOKEN', 'Bearer abc');
  expect(() => clientToken(undefined)).toThrow('without "Bearer "');
});
