import { isDeep, runs } from '@quorate/test-kit/properties';
import { describe, expect, test } from 'vitest';
import { check } from './check.js';
import { replay } from './replay.js';
import { Run } from './run.js';
import { correctAnswers, edgeCaseMistakes, maxMovesOf, mistakes } from './test/answers.js';

const seeds = Array.from({ length: isDeep ? runs(0.3) : 1 }, (_, at) => at + 1);
const harmless = mistakes.filter(({ verdict }) => verdict === 'differs');
const harmful = mistakes.filter((mistake) => !harmless.includes(mistake));

describe.each(seeds)('with seed %i', (seed) => {
  test.each(harmful)(
    '$name gets the verdict $verdict, with a short run',
    ({ name, answers, verdict }) => {
      const found = check(answers, { seed });
      expect(found.type).toBe(verdict);
      if (!('run' in found)) return;
      expect(found.run.moves.length).toBeLessThanOrEqual(maxMovesOf(name));
      expect(JSON.stringify(found.run).length).toBeLessThan(1_000);

      const replayed = replay(Run.parse(JSON.parse(JSON.stringify(found.run))));
      if (found.type === 'error') return expect(replayed).toMatchObject({ damage: null });
      expect(replayed?.damage).toEqual(found.damage);
      expect(replayed?.calls[replayed.harmfulCall ?? -1]?.differs).toBe(true);
    },
  );

  test.each(edgeCaseMistakes)('$name is caught without a failing run', ({ answers, verdict }) => {
    expect(check(answers, { seed, runs: 1 }).type).toBe(verdict);
  });

  test.each([...harmless, ...correctAnswers])('$name is not rejected', ({ answers, verdict }) => {
    const found = check(answers, isDeep ? { seed } : { seed, runs: 500 });
    expect(found.type).toBe(verdict);
  });
});
