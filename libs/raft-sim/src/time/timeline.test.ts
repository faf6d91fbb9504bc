import { fc, test } from '@quorate/test-kit/properties';
import { describe, expect } from 'vitest';
import { Timeline } from './timeline.js';

const never = () => false;

describe('virtual time', () => {
  test.prop([fc.array(fc.nat({ max: 20 }))])(
    'runs events in the order of their time, and events of the same time in the order in which they were added',
    async (delays) => {
      const timeline = new Timeline();
      const seen: { at: number; planned: number }[] = [];
      for (const [planned, delay] of delays.entries()) {
        timeline.after(delay, () => seen.push({ at: timeline.now, planned }));
      }
      await timeline.runUntil(100, never);
      const expected = delays
        .map((at, planned) => ({ at, planned }))
        .sort((a, b) => a.at - b.at || a.planned - b.planned);
      expect(seen).toEqual(expected);
    },
  );

  test('runs an event that was added for the current moment after all earlier ones of that moment', async () => {
    const timeline = new Timeline();
    const seen: string[] = [];
    timeline.after(5, () => {
      timeline.after(0, () => seen.push('soon'));
      seen.push('first');
    });
    timeline.after(5, () => seen.push('second'));
    await timeline.runUntil(5, never);
    expect(seen).toEqual(['first', 'second', 'soon']);
  });

  test('does not run cancelled events', async () => {
    const timeline = new Timeline();
    let fired = false;
    const cancel = timeline.after(5, () => (fired = true));
    cancel();
    await timeline.runUntil(10, never);
    expect(fired).toBe(false);
    expect(timeline.now).toBe(10);
  });

  test('stops early when the condition holds, and can continue from there', async () => {
    const timeline = new Timeline();
    const seen: number[] = [];
    for (const at of [1, 2, 3]) timeline.after(at, () => seen.push(at));
    await timeline.runUntil(10, () => seen.length === 2);
    expect(timeline.now).toBe(2);
    await timeline.runUntil(10, never);
    expect(seen).toEqual([1, 2, 3]);
  });
});
