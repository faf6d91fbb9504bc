import { expect, test } from 'vitest';
import { describeEffects, withoutEffect } from './effects.js';
import { EntryContents } from './entry-contents.svelte.js';

const command = { operation: 'set', key: 'a', preview: '1' } as const;
const entry = { index: 7, term: 2, type: 'command', bytes: 9, command, text: null } as const;

test('an entry that was read before it was applied is read again, and then shows its effect', () => {
  const contents = new EntryContents();
  contents.add([entry], 6);
  expect([6, 7].map((applied) => contents.needsRead(7, 2, applied))).toEqual([false, true]);
  contents.add([{ ...entry, effects: [{ changed: false, reason: 'repeat' }] }], 7);
  expect(withoutEffect(contents.entry(7, 2))).toBe('all');
});

test('an applied entry whose node does not know its effect is not read again, and claims nothing', () => {
  const contents = new EntryContents();
  contents.add([entry], 7);
  expect([contents.needsRead(7, 2, 9), withoutEffect(entry)]).toEqual([false, 'none']);
});

test('a batch names its refused writes, also with a reason of a later version', () => {
  const effects = [{ changed: true }, { changed: false, reason: 'too-new', key: 'b' }];
  expect(withoutEffect({ ...entry, effects })).toBe('some');
  expect(describeEffects(effects)).toBe("1 of 2 writes had no effect.\n'b': too-new.");
});
