import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { errorKinds, scopeOf } from './error-codes.js';

it('the reference page lists each code once, with its status and what it is about', () => {
  const page = readFileSync(new URL('../../../docs/reference/errors.md', import.meta.url), 'utf8');
  const documented = page
    .split('\n## ')
    .slice(1)
    .flatMap((section) => {
      const about = /`about: '(\w+)'`/.exec(section)?.[1];
      const rows = [...section.matchAll(/^\| `([a-z-]+)` +\| (\d*) +\| \S/gm)];
      return rows.map(([, code, status]) => `${code} ${about} ${status}`);
    });
  const listed = Object.entries(errorKinds).map(
    ([code, kind]) => `${code} ${kind.about} ${'status' in kind ? kind.status : ''}`,
  );
  expect(documented.sort()).toEqual(listed.sort());
});

it.each([
  [409, true, 'call'],
  [421, false, 'node'],
  [429, true, 'moment'],
  [503, false, 'moment'],
  [200, true, 'moment'],
  [200, false, 'call'],
])(
  'an unknown code with status %i and retryable %s is about the %s',
  (status, retryable, about) => {
    expect(scopeOf({ code: 'constructor', status, retryable })).toBe(about);
  },
);

it('a known code is about the same thing with any status', () => {
  expect(scopeOf({ code: 'not-a-node', status: 404, retryable: false })).toBe('node');
});
