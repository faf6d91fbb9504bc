import { expect, test } from 'vitest';
import { action } from '../actions/action.js';
import { Keyboard, nodeOf, opensPalette, type KeyPress } from './shortcuts.js';

const named = (id: string, key: string | null) =>
  action({ id, group: 'view', name: id, key, run: () => undefined });
const press = (key: string, changes: Partial<KeyPress> = {}): KeyPress => ({
  key,
  ctrlKey: false,
  metaKey: false,
  altKey: false,
  shiftKey: false,
  repeat: false,
  target: null,
  ...changes,
});
const actionFor = (one: KeyPress) => new Keyboard().press(one, actions, 0);
const actions = [
  named('kill:n1', 'k'),
  named('other', 'k'),
  named('mouse only', null),
  named('page', 'g c'),
  named('metrics', 'g m'),
  named('play', 'Space'),
  named('help', '?'),
];

test('a key runs the first action with this shortcut', () => {
  expect(actionFor(press('k'))?.id).toBe('kill:n1');
  expect(actionFor(press('x'))).toBeNull();
});

test('shortcuts ignore caps lock, but not the shift key', () => {
  expect(actionFor(press('K'))?.id).toBe('kill:n1');
  expect(actionFor(press('K', { shiftKey: true }))).toBeNull();
  expect(actionFor(press('k', { shiftKey: true }))).toBeNull();
  expect(actionFor(press('?', { shiftKey: true }))?.id).toBe('help');
});

test('Ctrl+K or ⌘K opens the palette, with caps lock too', () => {
  expect(opensPalette(press('k', { ctrlKey: true }))).toBe(true);
  expect(opensPalette(press('K', { metaKey: true }))).toBe(true);
  expect(opensPalette(press('K', { ctrlKey: true, shiftKey: true }))).toBe(false);
  expect(opensPalette(press('k'))).toBe(false);
});

test("the browser's own chords and a key held down do nothing", () => {
  for (const changes of [
    { ctrlKey: true },
    { metaKey: true },
    { altKey: true },
    { repeat: true },
  ]) {
    expect(actionFor(press('k', changes))).toBeNull();
  }
});

test('the space bar is a shortcut, except on a focused button', () => {
  expect(actionFor(press(' '))?.id).toBe('play');
  const target = document.createElement('button');
  expect(actionFor(press(' ', { target }))).toBeNull();
});

test('shortcuts do not work in text fields', () => {
  const target = document.createElement('textarea');
  expect(actionFor(press('k', { target }))).toBeNull();
});

test('a key pressed in the panel of a node acts on that node', () => {
  const panel = document.createElement('article');
  panel.dataset.node = 'n2';
  const inside = panel.appendChild(document.createElement('button'));
  expect(nodeOf(inside)).toBe('n2');
  expect(nodeOf(document.body)).toBeNull();
});

test('two keys in quick succession are one shortcut', () => {
  const keyboard = new Keyboard();
  const at = (key: string, now: number) => keyboard.press(press(key), actions, now)?.id ?? null;
  expect([at('g', 0), at('c', 1_000)]).toEqual([null, 'page']);
  expect([at('g', 2_000), at('c', 4_000)]).toEqual([null, null]);
  expect([at('g', 5_000), at('k', 5_100), at('k', 5_200)]).toEqual([null, null, 'kill:n1']);
});
