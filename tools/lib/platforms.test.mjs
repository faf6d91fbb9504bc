import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';

const run = (script) =>
  spawnSync(process.execPath, ['--input-type=module', '-e', script], {
    cwd: import.meta.dirname,
    encoding: 'utf8',
  });

test('on native Windows, `npm test` says in one line to use WSL', () => {
  const { status, stderr } = run(`
    Object.defineProperty(process, 'platform', { value: 'win32' });
    await import('../test.mjs');`);
  assert.equal(status, 1);
  assert.match(stderr, /^.*Use WSL.*\n$/);
});

test('without a browser, all other checks run, and the run then fails with the remedy', () => {
  const { status, stdout } = run(`
    import { runChecks } from './run-checks.mjs';
    process.env.CHROMIUM = '/no/browser';
    process.exitCode = await runChecks(
      [[{ name: 'page', command: 'true', needsBrowser: true }], [{ name: 'units', command: 'true' }]],
    );`);
  assert.equal(status, 1);
  assert.match(stdout, /✓ units.*✗ page\n.*Set it to the path.*\n2 passed, 1 failed\n$/s);
});
