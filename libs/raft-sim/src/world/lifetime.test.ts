import { beforeEach, describe, expect, test } from 'vitest';
import { Timeline } from '../time/timeline.js';
import { Lifetime } from './lifetime.js';

const never = () => false;

let timeline: Timeline;
let lifetime: Lifetime;
let seen: string[];

beforeEach(() => {
  timeline = new Timeline();
  lifetime = new Lifetime(timeline);
  seen = [];
});

describe('the lifetime of a process', () => {
  test('handles everything that arrived during a pause when it resumes, timers first', async () => {
    lifetime.setTimer(5, () => seen.push('timer'));
    lifetime.pause();
    lifetime.enter(() => seen.push('message'));
    await timeline.runUntil(10, never);
    expect(seen).toEqual([]);
    lifetime.resume();
    expect(seen).toEqual(['timer', 'message']);
  });

  test('stops handling events if one of them ends the process', () => {
    lifetime.pause();
    lifetime.enter(() => lifetime.end());
    lifetime.enter(() => seen.push('afterwards'));
    lifetime.resume();
    expect(seen).toEqual([]);
  });

  test('receives no events after its end', async () => {
    lifetime.setTimer(5, () => seen.push('timer'));
    lifetime.end();
    lifetime.enter(() => seen.push('message'));
    await timeline.runUntil(10, never);
    expect(seen).toEqual([]);
  });

  test('has a clock that can drift, never jumps, and never fires a timer too early', async () => {
    lifetime.drift(2);
    let firedAt = 0;
    lifetime.setTimer(20, () => (firedAt = lifetime.now));
    await timeline.runUntil(10.01, never);
    expect(firedAt).toBeGreaterThanOrEqual(20);
    expect(firedAt).toBeCloseTo(20, 1);
    lifetime.drift(1);
    await timeline.runUntil(20.01, never);
    expect(lifetime.now).toBeCloseTo(30.02, 5);
  });
});

test('a timer fires at its time on the clock of the process, also if that clock changes its speed', async () => {
  const timeline = new Timeline();
  const lifetime = new Lifetime(timeline);
  let firedAt = 0;
  lifetime.drift(0.5);
  lifetime.setTimer(100, () => (firedAt = lifetime.now));
  timeline.after(20, () => lifetime.drift(0));
  timeline.after(500, () => lifetime.drift(1));
  await timeline.runUntil(1000, () => false);
  expect(firedAt).toBeCloseTo(100, 1);
});
