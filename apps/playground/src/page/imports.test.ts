import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

// The linter's rule against cycles does not follow dynamic imports.
test('the Playground class does not import the lab, which depends on it', () => {
  const source = readFileSync(new URL('playground.svelte.ts', import.meta.url), 'utf8');
  expect(source).not.toContain("'../lab/");
});
