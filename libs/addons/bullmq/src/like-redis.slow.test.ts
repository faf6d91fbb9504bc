import { expect, test } from 'vitest';
import { compare } from './test/like-redis/comparison.js';
import { kindNames, type Sequence, sequenceOf, shorten } from './test/like-redis/sequence.js';
import { openQuorate, ownRedis } from './test/like-redis/stores.js';

// BULLMQ_SEEDS=1-2000 runs more sequences, and BULLMQ_SEEDS=7 runs one.
const usualCount = 20;
const [first = 1, last = first] = (process.env.BULLMQ_SEEDS ?? `1-${usualCount}`)
  .split('-')
  .map(Number);
const seeds = Array.from({ length: last - first + 1 }, (_, index) => first + index);
const events = [
  'active',
  'added',
  'cleaned',
  'completed',
  'deduplicated',
  'delayed',
  'drained',
  'duplicated',
  'failed',
  'paused',
  'progress',
  'removed',
  'resumed',
  'retries-exhausted',
  'stalled',
  'waiting',
  'waiting-children',
];

const openRedis = ownRedis();
const run = (sequence: Sequence) => compare(sequence, openRedis, openQuorate);

test(
  'BullMQ gives the same results, jobs and events on Quorate as on Redis',
  { timeout: 300_000 + seeds.length * 10_000 },
  async () => {
    const unseen = new Set([...kindNames, ...events.map((name) => `event ${name}`)]);
    for (const sequence of seeds.map(sequenceOf)) {
      let comparison = await run(sequence);
      for (const effect of comparison.effects) unseen.delete(effect);
      if (comparison.differences.length === 0) continue;

      await shorten(
        { ...sequence, steps: sequence.steps.slice(0, comparison.stepsDone) },
        async (shorter) => {
          const attempt = await run(shorter);
          if (attempt.differences.length > 0) comparison = attempt;
          return comparison === attempt;
        },
      );
      expect.fail(
        [
          `BULLMQ_SEEDS=${sequence.seed}`,
          ...comparison.calls,
          ...comparison.differences.slice(0, 5),
        ].join('\n'),
      );
    }
    expect(
      seeds.length < usualCount ? [] : [...unseen],
      'calls without an effect, and missing events',
    ).toEqual([]);
  },
);
