import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { repositoryFiles } from '../test-kit/repository-files.mjs';
import { outdatedCopies } from './version-copies.mjs';
import { root } from './workspace.mjs';

const filesOf = (copies) => copies.map(({ file }) => file).sort();

test("each copy of the version equals the one in the root's package.json", () => {
  const outdated = filesOf(outdatedCopies());
  assert.deepEqual(outdated, [], `Run \`npm run version\` to update ${outdated.join(', ')}.`);
});

test('a new version reaches the embedded node and each file that names the image, and no other manifest has one', () => {
  const copy = /^ {2}"version": "|quorate-node:\d/m;
  const files = repositoryFiles()
    .filter((file) => /\/package\.json$|^(deploy|docs)\//.test(file))
    .filter((file) => copy.test(readFileSync(join(root, file), 'utf8')));
  assert.deepEqual(
    filesOf(outdatedCopies('99.0.0')),
    [...files, 'libs/embed/src/version.ts'].sort(),
  );
});
