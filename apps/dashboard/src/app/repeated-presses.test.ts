import { afterEach, expect, test } from 'vitest';
import { ignoreRepeatedPresses } from './repeated-presses.js';

afterEach(() => document.body.replaceChildren());

const click = (at: number) => new MouseEvent('click', { detail: at + 1, cancelable: true });
const hold = (at: number) =>
  new KeyboardEvent('keydown', { key: 'Enter', repeat: at > 0, cancelable: true });

/** Presses each control in the place of the one before it, and counts the presses that have any effect. */
function counted(controls: string[], press: (at: number) => Event): number {
  ignoreRepeatedPresses();
  return controls.filter((html, at) => {
    document.body.innerHTML = html;
    const [control, event] = [document.body.firstElementChild!, press(at)];
    const heard: Event[] = [];
    control.addEventListener(event.type, (one) => heard.push(one));
    return control.dispatchEvent(event) || heard.length > 0;
  }).length;
}

const kill = '<button>Kill</button>';
const start = '<button>Start</button>';
const step = '<button data-repeats>Step</button>';

test.each([
  ['a button that replaces itself acts once', [kill, start, kill], 1],
  ['a button that stays acts once', [kill, kill], 1],
  ['a dialog that has just opened stays open', [kill, '<dialog></dialog>'], 1],
  ['a field does not press the button that follows it', ['<input>', kill], 1],
  ['Step counts each press', [step, step, step], 3],
  ['Step ignores a press that began on another button', [kill, step], 1],
  ['a text area gets each press', Array<string>(2).fill('<textarea></textarea>'), 2],
  ['a checkbox gets each press', Array<string>(2).fill('<input type="checkbox">'), 2],
])('with rapid clicks or a held Enter key, %s', (_name, controls, count) => {
  expect([counted(controls, click), counted(controls, hold)]).toEqual([count, count]);
});

test('separate clicks all count', () => {
  expect(counted([kill, start], () => click(0))).toBe(2);
});

test('a second click reaches a confirmation, but a held key does not', () => {
  const controls = [kill, '<button class="armed">Confirm</button>', start];
  expect([counted(controls, click), counted(controls, hold)]).toEqual([2, 1]);
});
