import fs, {
  existsSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { temporaryFolder } from '@quorate/test-kit';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { allFiles, dir, init, pathOf, useFolder, useMembers } from './init-folder.js';
import { durable, recordSyncs } from './recorded-syncs.js';

/** Runs `init`, and checks each file that it has written. Returns their names. */
async function writePrivatelyAndDurably(...args: string[]): Promise<string[]> {
  const before = existsSync(dir) ? allFiles() : {};
  const syncsOf = recordSyncs(dirname(dir));
  const { code, errors } = await init(...args);
  expect(code, errors).toBe(0);
  const written = Object.entries(allFiles())
    .filter(([name, text]) => text !== before[name] && lstatSync(pathOf(name)).isFile())
    .map(([name]) => name);
  for (const path of written.map(pathOf)) {
    const modes = [path, dirname(path)].map((one) => statSync(one).mode & 0o777);
    expect(modes, path).toEqual([0o600, 0o700]);
    expect(syncsOf(path), path).toEqual(durable);
  }
  return written;
}

describe('`init --members`', () => {
  beforeEach(useFolder);

  it('writes private keys and tokens that survive a power cut', async () => {
    expect(await writePrivatelyAndDurably('--members=n1=a')).toEqual(
      expect.arrayContaining(['ca.key', 'n1/n1.key', 'tokens', 'operator.token']),
    );
  });

  it('writes a private and durable copy of the tokens on a file system without symbolic links', async () => {
    const link = vi.spyOn(fs, 'symlinkSync').mockImplementation(() => {
      throw new Error('EPERM');
    });
    syncBuiltinESMExports();
    onTestFinished(() => {
      link.mockRestore();
      syncBuiltinESMExports();
    });
    expect(await writePrivatelyAndDurably('--members=n1=a')).toContain('n1/tokens');
  });

  it.each(['ca.key', 'tokens'])('changes nothing in a folder that has only %s', async (name) => {
    mkdirSync(dir);
    writeFileSync(pathOf(name), 'of the user');
    expect(await init('--members=n1=a')).toMatchObject({ code: 1 });
    expect(allFiles()).toEqual({ [name]: 'of the user' });
  });
});

describe('a change of `init`', () => {
  useMembers('n1=a,n2=b');

  it.each([
    ['--add=n3=c', 'n3/n3.key', []],
    ['--move=n2=c', 'n2/n2.pem', []],
    ['--add-names=lb', 'n1/n1.pem', []],
    ['--remove-names=lb', 'n1/n1.pem', ['--add-names=lb']],
    ['--renew', 'n1/n1.key', []],
    ['--replace-tokens=all', 'operator.token', []],
    ['--withdraw-tokens', 'tokens', ['--replace-tokens=all']],
    ['--replace-authority=1', 'ca-next.key', []],
    ['--replace-authority=2', 'ca.key', ['--replace-authority=1']],
    ['--replace-authority=3', 'ca.pem', ['--replace-authority=1', '--replace-authority=2']],
  ])(
    '%s writes %s privately and durably, and not through a link at its temporary name',
    async (change, name, earlierChanges) => {
      for (const earlier of earlierChanges) await init(earlier);
      const other = join(temporaryFolder(onTestFinished), 'other');
      writeFileSync(other, 'of the user');
      const folder = dirname(pathOf(name));
      mkdirSync(folder, { recursive: true, mode: 0o700 });
      symlinkSync(other, join(folder, `.${basename(name)}.partial`));

      expect(await writePrivatelyAndDurably(change)).toContain(name);
      expect(readFileSync(other, 'utf8')).toBe('of the user');
    },
  );
});
