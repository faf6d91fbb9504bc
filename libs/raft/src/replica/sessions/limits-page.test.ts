import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { sessionRules } from './session-rules.js';

const page = readFileSync(
  new URL('../../../../../docs/reference/limits.md', import.meta.url),
  'utf8',
);

it.each([
  ['client sessions', sessionRules.maxSessions],
  ['retained idempotency keys', sessionRules.maxKeys],
])('the page of limits has the figure of the code in the row "%s"', (what, limit) => {
  expect(page).toMatch(new RegExp(`^\\| ${what} +\\| ${limit.toLocaleString('en')} `, 'm'));
});
