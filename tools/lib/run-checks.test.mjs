import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { root } from './workspace.mjs';

/** The variables that a check gets, if the runner starts in a shell with these. */
function environmentOfCheck(shell) {
  const script = `
    import { runChecks } from './run-checks.mjs';
    await runChecks([[{ name: 'variables', command: 'env' }]]);`;
  const output = execFileSync(process.execPath, ['--input-type=module', '-e', script], {
    cwd: import.meta.dirname,
    env: { PATH: process.env.PATH, CHROMIUM: 'true', ...shell },
    encoding: 'utf8',
  });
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
