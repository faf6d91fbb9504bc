import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const src = join(import.meta.dirname, '..');
const components = readdirSync(src, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.svelte'))
  .map((file) => ({ file, text: readFileSync(join(src, file), 'utf8') }));

const filesWith = (pattern: RegExp) =>
  components.filter(({ text }) => pattern.test(text)).map(({ file }) => file);

test("no component inserts HTML, so a user's text stays text", () => {
  expect(filesWith(/\{@html\b/)).toEqual([]);
});

test('each list has a key, so the state of a row stays with its item', () => {
  expect(filesWith(/\{#each .*\)\}/)).not.toEqual([]);
  expect(filesWith(/\{#each .* as [^(\n]*\}$/m)).toEqual([]);
});
