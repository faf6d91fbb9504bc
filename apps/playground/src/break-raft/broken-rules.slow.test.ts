import { coreFaults } from '@quorate/raft-sim/core-faults';
import { isDeep } from '@quorate/test-kit/properties';
import { describe, expect, test } from 'vitest';
import type { Lesson } from '../lessons/lesson.js';
import { faultNames } from '../protocol.js';
import { ScriptedSimulation } from '../scripts/scripted-simulation.js';
import { lessonOf } from './broken-rule.js';
import { brokenRules } from './broken-rules.js';

/** The rules that are violated at each stop. Another seed also divides time differently, like another browser. */
async function violationsAtStops({ setup, steps }: Lesson, seed: number): Promise<string[][]> {
  const cluster = new ScriptedSimulation({ setup: { ...setup, seed }, steps });
  await cluster.begin();
  const found: string[][] = [];
  for (const step of steps.keys()) {
    do await cluster.runUntil(cluster.timeline.now + 7 * seed);
    while (cluster.progress.state === 'playing');
    expect(cluster.progress, `seed ${seed}`).toEqual({ step, state: 'stopped' });
    found.push(cluster.violations.map(({ rule }) => rule));
  }
  return found;
}

describe.each(brokenRules)('the run of $fault', (broken) => {
  const lesson = lessonOf(broken);

  test('ends in its damage with each seed, and the safety checks find it', async () => {
    for (let seed = 1; seed <= (isDeep ? 20 : 1); seed++) {
      const [before, after] = await violationsAtStops(lesson, seed);
      expect(before).toEqual([]);
      expect(after).toContain(broken.violates);
    }
  });

  test('ends without damage when the rule is in place', async () => {
    const repaired = lesson.sequel ?? expect.unreachable();
    for (const seed of isDeep ? [1, 2, 3] : [1]) {
      expect(await violationsAtStops(repaired, seed)).toEqual([[], []]);
    }
  });
});

test('each fault that a link may name exists and has a button', () => {
  expect(brokenRules.map(({ fault }) => fault)).toEqual(faultNames);
  expect(coreFaults.map(({ name }) => name)).toEqual(expect.arrayContaining([...faultNames]));
});
