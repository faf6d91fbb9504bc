import type { Client } from '@quorate/client';
import { hourMs, hoursOf } from '@quorate/test-kit/hours';
import { fc, runs } from '@quorate/test-kit/properties';
import { vi } from 'vitest';

/** Texts that cannot be part of a key as they are, or that look like the hash of such a text. */
export const oddTexts = ['', '#a', '../\0?%', 'ü'.repeat(600), `${'ü'.repeat(600)}!`];

/** The keys of one sequence. There are few, so that several calls use the same key. An application may pass keys that are no strings. */
export const someKeys = fc
  .tuple(
    fc.shuffledSubarray(['1', ...oddTexts, '\ud800', '\ud801'], { minLength: 2, maxLength: 2 }),
    fc.constantFrom(undefined, null, 1, 1n),
  )
  .map(([texts, other]) => [...texts, other] as string[]);
export const keyIndex = fc.nat(2);

/** Answers a call. A slow call waits in `pause` while later steps run. */
export type Application<Call> = (call: Call, pause: () => Promise<void>) => Promise<unknown>;

export type Step<Call> = { call: Call; isSlow: boolean } | { resume: number } | { hours: number };

export function sequencesOf<Call>(call: fc.Arbitrary<Call>): fc.Arbitrary<Step<Call>[]> {
  const step = fc.oneof(
    { weight: 6, arbitrary: fc.record({ call, isSlow: fc.nat(3).map((n) => n === 1) }) },
    { weight: 1, arbitrary: fc.record({ resume: fc.nat(3) }) },
    { weight: 2, arbitrary: fc.record({ hours: fc.integer({ min: 1, max: 2 }) }) },
  );
  return fc.array(step, { maxLength: 50, size: 'max' });
}

/**
 * The options of a property. The bias of fast-check would make most of so few sequences trivial.
 * @param examples sequences that a few random ones would miss
 */
export function sampling<Values>(count: number, examples: Values[]): fc.Parameters<Values> {
  return {
    examples,
    numRuns: examples.length + runs(count),
    plugins: [fc.unbiased()],
  };
}

/**
 * Runs the steps, and returns each call with its answer, in the order of the answers.
 * @param db the client whose keys grow older when time passes
 */
export async function answersOf<Call>(
  steps: Step<Call>[],
  application: Application<Call>,
  db?: Client,
): Promise<unknown[]> {
  const answers: unknown[] = [];
  const paused: (() => Promise<unknown>)[] = [];
  const begin = (call: Call, isSlow: boolean) =>
    new Promise((startNextStep, fail) => {
      const pause = () =>
        new Promise<void>((resume) => {
          if (!isSlow) return resume();
          startNextStep(paused.push(() => (resume(), answered)));
        });
      const answered = application(call, pause).then((answer) => answers.push({ call, answer }));
      answered.then(startNextStep, fail);
    });
  // This stops only Date. Timers keep real time.
  vi.setSystemTime('2030-01-01');
  try {
    for (const step of steps) {
      if ('call' in step) await begin(step.call, step.isSlow);
      else if ('hours' in step) await pass(step.hours, db);
      else await paused.splice(step.resume % paused.length, 1)[0]?.();
    }
    for (const resume of paused) await resume();
    return answers;
  } finally {
    vi.useRealTimers();
  }
}

/** A node keeps real time, so this shortens the TTLs instead. */
async function pass(hours: number, db?: Client): Promise<void> {
  vi.setSystemTime(Date.now() + hours * hourMs);
  if (db === undefined) return;
  for await (const { key, ttlMs } of db.list()) {
    if (ttlMs === undefined) continue;
    const left = hoursOf(ttlMs) - hours;
    await (left > 0 ? db.touch(key, { ttlMs: left * hourMs }) : db.remove(key));
  }
}
