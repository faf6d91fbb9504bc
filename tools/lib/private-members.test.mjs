import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { root } from './workspace.mjs';

// Oxlint has no rule for this. Members are indented by two spaces, and a constructor's parameters by four.
function linesWith(pattern, ...paths) {
  const options = { cwd: root, encoding: 'utf8' };
  const { stdout, stderr } = spawnSync('git', ['grep', '-nP', pattern, '--', ...paths], options);
  return stdout + stderr;
}

test('the library and its simulator declare private members with `private`', () => {
  assert.equal(linesWith('^  (static |readonly |async |get )*#', 'libs/raft*.ts'), '');
});

test('all other projects declare private members with `#`', () => {
  assert.equal(linesWith('^  private (?!constructor)', '*.ts', ':!libs/raft*'), '');
});
