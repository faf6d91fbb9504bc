import assert from 'node:assert/strict';
import { test } from 'node:test';
import { run } from './child.mjs';

test("a build or test does not inherit NODE_ENV, which the tool keeps for the local cluster's nodes", async () => {
  process.env.NODE_ENV = 'production';
  assert.equal(await run('sh', ['-c', 'test -z "${NODE_ENV+set}"']), 0);
  assert.equal(process.env.NODE_ENV, 'production');
});
