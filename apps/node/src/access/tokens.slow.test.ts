import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Log } from '@quorate/embed/internals';
import { temporaryFolder, until } from '@quorate/test-kit';
import { expect, it, onTestFinished, vi } from 'vitest';
import { readTokens, Tokens } from './tokens.js';

const [ann, leaked, next] = ['3f9c'.repeat(8), 'a71b'.repeat(8), '5e0d'.repeat(8)];

/** Changes the file of a running node, and resolves when the node has rejected it. */
async function afterChange(text: string | null) {
  const file = join(temporaryFolder(onTestFinished), 'tokens');
  writeFileSync(file, `operator ${ann} ann\nwriter ${leaked} app\n`);
  const ended = new AbortController();
  onTestFinished(() => ended.abort());
  const tokens = new Tokens(file, new Log(() => undefined), ended.signal);
  const [{ digest }, listener] = [tokens, vi.fn()];
  tokens.onChange(listener);
  // The watcher looks at the file for the first time in the background, and would miss a change before that.
  let changedAt = 0;
  await until('the node rejects the file', () => {
    if (Date.now() - changedAt > 2500) {
      changedAt = Date.now();
      writeFileSync(file, text ?? '');
      if (text === null) rmSync(file);
    }
    return tokens.isFileInvalid;
  });
  return { tokens, listener, hasSameDigest: tokens.digest === digest };
}

it('a deleted token is revoked although another line has a typo, also for open connections', async () => {
  const { tokens, listener, hasSameDigest } = await afterChange(
    `operator ${ann} ann\nwriter ${next}\n`,
  );
  expect([ann, leaked, next].map((token) => tokens.find(token) !== null)).toEqual([
    true,
    false,
    false,
  ]);
  expect(listener).toHaveBeenCalled();
  expect(hasSameDigest).toBe(false);
});

it('a line without its token stops the start, although another line is valid', () => {
  const file = join(temporaryFolder(onTestFinished), 'tokens');
  writeFileSync(file, `operator ${ann} ann\noperator  ops team\n`);
  const error = /^QUORATE_TOKENS_FILE: line 2 is invalid, because its token is missing/;
  expect(() => new Tokens(file, new Log(() => undefined), AbortSignal.abort())).toThrow(error);
  expect(() => readTokens(file)).toThrow(error);
});

it('a missing file revokes no token', async () => {
  const { tokens, hasSameDigest } = await afterChange(null);
  expect(tokens.names).toEqual(['ann', 'app']);
  expect(hasSameDigest).toBe(true);
});
