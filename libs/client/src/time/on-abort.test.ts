import { getEventListeners } from 'node:events';
import { expect, it } from 'vitest';
import { anySignal } from './on-abort.js';

it('a combined signal has the reason of the source that aborts first', () => {
  const [first, second] = [new AbortController(), new AbortController()];
  const { signal } = anySignal([undefined, first.signal, second.signal]);
  expect(signal.aborted).toBe(false);
  second.abort('second');
  first.abort('first');
  expect(signal.reason).toBe('second');
  expect(anySignal([first.signal]).signal.reason).toBe('first');
});

it('a combined signal leaves no listener after its release', () => {
  const { signal } = new AbortController();
  anySignal([signal]).release();
  expect(getEventListeners(signal, 'abort')).toEqual([]);
});
