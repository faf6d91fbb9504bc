import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { eventually, Program, repositoryFiles, temporaryFolder, until } from './index.mjs';

const soon = { withinMs: 0 };

test('`until` accepts no falsy result, and `eventually` accepts no boolean', async () => {
  for (const result of [false, undefined, null, 0]) {
    await assert.rejects(
      until('a result', () => result, soon),
      /for this: a result/,
    );
  }
  await assert.rejects(
    eventually(() => false),
    TypeError,
  );
});

test('a timeout shows the last error and the output of a running program', async (t) => {
  const program = new Program('sh', ['-c', 'echo $((6 * 7)); exec sleep 600']);
  t.after(() => program.stop());
  await program.printed('42');
  await assert.rejects(
    eventually(() => assert.fail('not yet'), soon),
    /not yet\n.*\n42/,
  );
});

test('a wait for a program fails as soon as the program has ended or cannot be started', async () => {
  await assert.rejects(new Program('echo', ['bye']).printed('hello'), /ended before.*\nbye/);
  await assert.rejects(new Program('./missing', []).printed('hello'), /ENOENT/);
});

test('a wait times out and names its step if its condition never settles', async () => {
  await assert.rejects(
    until('a response', () => new Promise(() => undefined), soon),
    /for this: a response\nThe condition is still pending/,
  );
});

test('repositoryFiles lists a folder that is no Git repository, without its ignored files', (t) => {
  const dir = temporaryFolder((remove) => t.after(remove));
  mkdirSync(join(dir, 'a/dist'), { recursive: true });
  for (const file of ['tokens', 'a/tokens', 'a/dist/b.js']) writeFileSync(join(dir, file), '');
  writeFileSync(join(dir, '.gitignore'), 'dist/\n/tokens\n');
  assert.deepEqual(repositoryFiles(dir), ['.gitignore', 'a/tokens']);
});
