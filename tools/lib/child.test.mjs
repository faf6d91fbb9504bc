import assert from 'node:assert/strict';
import { test } from 'node:test';
import { run } from './child.mjs';

test("a build or test does not inherit NODE_ENV, which the tool keeps for the local cluster's nodes", async () => {
  process.env.NODE_ENV = 'production';
  assert.equal(await run('sh', ['-c', 'test -z "${NODE_ENV+set}"']), 0);
  assert.equal(process.env.NODE_ENV, 'production');
});

test('Nx is told to load no .env file, which may have the settings of a real cluster', async () => {
  process.env.NX_LOAD_DOT_ENV_FILES = 'true';
  assert.equal(await run('sh', ['-c', 'test "$NX_LOAD_DOT_ENV_FILES" = false']), 0);
});
