import { fc, test } from '@quorate/test-kit/properties';
import { expect } from 'vitest';
import { Branch, maxItems, nameOf } from './branch.js';
import { TreeRows } from './tree-rows.js';

const item = (key: string, revision = 0) =>
  ({ kind: 'key', key, bytes: 0, index: 1, revision }) as const;
const keys = fc.uniqueArray(fc.stringMatching(/^[a-d]{1,2}$/)).map((all) => all.sort());

test.prop([fc.array(keys), fc.integer({ min: 1, max: 4 })])(
  'after any changes, reading the outdated pages gives the keys of the node',
  (states, limit) => {
    const branch = new Branch('', false);
    for (const [revision, stored] of states.entries()) {
      for (let at = 0; at <= branch.items.length; at++) {
        const after = branch.pageFor(at, revision);
        if (after === null) continue;
        const rest = stored.filter((key) => key > after).map((key) => item(key, revision));
        branch.replace(
          after,
          rest.slice(0, limit),
          rest.length > limit ? rest[limit - 1]!.key : null,
        );
        branch.revision = revision;
        at = -1;
      }
      expect(branch.items.map(nameOf)).toEqual(stored);
    }
  },
);

test('a tree says when it is full, and reads again only near the visible row', () => {
  const branch = new Branch('', false);
  branch.replace(
    '',
    Array.from({ length: maxItems }, (_, at) => item(String(100_000 + at))),
    'z',
  );
  expect(TreeRows.of(new Map([['', branch]])).at(maxItems)).toMatchObject({ state: 'full' });
  expect(branch.pageFor(50_101, 1)).toBe('150000');
});
