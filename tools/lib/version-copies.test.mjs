import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';
import { outdatedCopies } from './version-copies.mjs';
import { root } from './workspace.mjs';

const filesOf = (copies) => copies.map(({ file }) => file).sort();

test("each copy of the version equals the one in the root's package.json", () => {
  const outdated = filesOf(outdatedCopies());
  assert.deepEqual(outdated, [], `Run \`npm run version\` to update ${outdated.join(', ')}.`);
});

test('a new version reaches each manifest that has one, and each file that names the image', () => {
  const search = [
    'grep',
    '-lE',
    '^  "version": "|quorate-node:[0-9]',
    '--',
    '*/package.json',
    'deploy',
    'docs',
  ];
  const files = execFileSync('git', search, { cwd: root, encoding: 'utf8' }).trim().split('\n');
  assert.deepEqual(filesOf(outdatedCopies('99.0.0')), files.sort());
});
