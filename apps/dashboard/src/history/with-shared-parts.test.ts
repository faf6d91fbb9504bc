import { fc, test } from '@quorate/test-kit/properties';
import { expect } from 'vitest';
import { withSharedParts } from './with-shared-parts.js';

test.prop([fc.jsonValue(), fc.jsonValue()])(
  'a value with shared parts equals the value without them',
  (before, after) => {
    const original = structuredClone(after);
    expect(withSharedParts(before, after)).toEqual(original);
    expect(withSharedParts(structuredClone(after), after)).toEqual(original);
  },
);

test('equal parts are the same objects, and others keep their own', () => {
  const before = { at: 1, members: [{ id: 'n1' }, { id: 'n2' }], leader: { id: 'n1' } };
  const after = { at: 2, members: [{ id: 'n1' }, { id: 'n2' }], leader: { id: 'n2' } };
  const shared = withSharedParts(before, after);
  expect(shared.members).toBe(before.members);
  expect(shared.leader).toEqual({ id: 'n2' });
  expect(before.leader).toEqual({ id: 'n1' });
});
