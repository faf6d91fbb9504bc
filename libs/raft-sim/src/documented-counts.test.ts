import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { faultKinds } from './faults/fault-kinds.js';
import { longBounds, quickBounds } from './model-check/bounds.js';
import { rules } from './oracles/rules.js';
import { allPlanted } from './planted/all.js';

const read = (page: string) =>
  readFileSync(new URL(`../../../${page}`, import.meta.url), 'utf8').replaceAll(/\s+/g, ' ');
const testingPage = read('docs/testing.md');

test.each([
  ['kinds of fault', faultKinds.length],
  ['invariants', Object.keys(rules).length],
  ['planted bugs', allPlanted.length],
])('docs/testing.md and the README state the true number of %s', (noun, count) => {
  const claims = `${testingPage} ${read('README.md')}`.match(new RegExp(`\\d+ ${noun}`, 'g'));
  expect(new Set(claims)).toEqual(new Set([`${count} ${noun}`]));
});

test('docs/testing.md names every kind of fault', () => {
  expect(faultKinds.filter((kind) => !testingPage.includes(`\`${kind}\``))).toEqual([]);
});

test('libs/raft-sim/README.md describes every bound of the model checker', () => {
  const page = read('libs/raft-sim/README.md');
  const names = [...quickBounds, ...longBounds].map(({ name }) => name);
  expect(names.filter((name) => !page.includes(`| \`${name}\``))).toEqual([]);
});
