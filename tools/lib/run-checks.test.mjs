import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { repositoryFiles } from '../test-kit/repository-files.mjs';
import { root } from './workspace.mjs';

/** Runs these steps in a shell with these variables. */
function runChecks(steps, shell = {}) {
  const script = `
    import { runChecks } from './run-checks.mjs';
    process.exit(await runChecks(${JSON.stringify(steps)}));`;
  return spawnSync(process.execPath, ['--input-type=module', '-e', script], {
    cwd: import.meta.dirname,
    env: { PATH: process.env.PATH, CHROMIUM: 'true', ...shell },
    encoding: 'utf8',
  });
}

test('the checks after a failure still run, and the run fails with a list of all failures', () => {
  const { status, stdout } = runChecks(['false 1', ['false 2', 'true 3'], 'true 4']);
  assert.equal(status, 1);
  assert.match(stdout, /✓ true 3.*✓ true 4\n\nFailed:\n✗ false 1\n✗ false 2\n$/s);
});

test('the list of failures repeats the end of each one’s output, and nothing of other checks', () => {
  const { stdout } = runChecks(["sh -c 'seq 5000; false'", 'echo later']);
  const [before, list] = stdout.split('Failed:');
  assert.match(before, /^1\n2\n.*^later$/ms);
  assert.match(list, /^\n✗ sh .*\n4999\n5000\n$/s);
  assert.doesNotMatch(list, /^(1000|later)$/m);
});

test('a run fails if a check leaves a file behind', () => {
  const { status, stdout } = runChecks(['touch "$TMPDIR/quorate-forgotten"']);
  assert.equal(status, 1);
  assert.match(stdout, /Failed:\n✗ .*quorate-forgotten\n$/);
});

test('without a browser, all other checks run, and the run then fails with the remedy', () => {
  const { status, stdout } = runChecks(['"$CHROMIUM"', 'true'], { CHROMIUM: '/no/browser' });
  assert.equal(status, 1);
  assert.match(stdout, /✓ true\n\nFailed:\n✗ "\$CHROMIUM"\n.*Set it to the path/);
});

// Nx and Vitest succeed if they find nothing to run.
test('each kind of check in `npm test` and `test:all` has something to run', () => {
  const read = (file) => readFileSync(join(root, file), 'utf8');
  const projects = repositoryFiles().filter((file) => file.endsWith('package.json'));
  const targets = projects.flatMap((file) => Object.keys(JSON.parse(read(file)).nx?.targets ?? {}));
  for (const suite of ['tools/test.mjs', 'tools/test-all.mjs']) {
    const named = read(suite)
      .match(/(?<= -t ).*?(?= --)/g)
      .join(' ')
      .split(' ');
    for (const name of named) assert.ok(targets.includes(name), name);
  }
  for (const TESTS of ['quick', 'slow']) {
    const { stdout } = runChecks(['vitest list --filesOnly --root libs/raft'], { TESTS });
    const kinds = stdout
      .match(/\S+\.test\.ts$/gm)
      .map((file) => (file.includes('.slow.') ? 'slow' : 'quick'));
    assert.deepEqual([...new Set(kinds)], [TESTS]);
  }
});

/** The variables that a check gets, if the runner starts in a shell with these. */
function environmentOfCheck(shell) {
  const { status, stdout: output } = runChecks(['env'], shell);
  assert.equal(status, 0);
  return Object.fromEntries([...output.matchAll(/^(\w+)=(.*)$/gm)].map((match) => match.slice(1)));
}

test("of the shell's settings for a cluster or a client, only RAFT_ELECTION_MS reaches a check", () => {
  const manual = readFileSync(join(root, 'docs/reference/variables.md'), 'utf8');
  const ofNode = manual.match(/(?<=^\| `)[A-Z_]+/gm);
  const names = [...ofNode, 'QUORATE_URL', 'QUORATE_TOKEN', 'NODE_USE_ENV_PROXY'];
  const env = environmentOfCheck(Object.fromEntries(names.map((name) => [name, '0'])));
  assert.deepEqual(
    names.filter((name) => name in env),
    ['RAFT_ELECTION_MS'],
  );
});

test("a check gets the runner's own variables, and the shell's settings for tests and for npm", () => {
  const kept = { WAIT_SECONDS: '100', HTTP_PROXY: 'http://proxy.invalid' };
  const env = environmentOfCheck({ ...kept, NODE_EXTRA_CA_CERTS: '/dev/null' });
  for (const [name, value] of Object.entries(kept)) assert.equal(env[name], value);
  assert.equal(env.QUORATE_NPM_CA_CERTS, '/dev/null');
  assert.match(env.QUORATE_RUN, /^[\da-f-]{36}$/);
  assert.equal(env.FORCE_COLOR, undefined);
});

test('with NO_COLOR, Nx is told not to force colours, about which Node.js would warn', () => {
  const { NO_COLOR, FORCE_COLOR } = environmentOfCheck({ NO_COLOR: '1' });
  assert.deepEqual([NO_COLOR, FORCE_COLOR], ['1', '0']);
});
