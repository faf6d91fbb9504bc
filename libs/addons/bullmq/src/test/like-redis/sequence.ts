import { type Kind, queueCall, type Topic, topics } from './call.js';
import { Dice } from './dice.js';
import { getterCalls } from './getter-calls.js';
import { operatorCalls } from './operator-calls.js';
import { producerCalls } from './producer-calls.js';
import { workerCalls } from './worker-calls.js';

export const kinds = {
  ...producerCalls,
  ...workerCalls,
  ...operatorCalls,
  ...getterCalls,
  passHours: queueCall(
    ['always', 4],
    ({ dice }) => [dice.pick(1, 2)],
    ({ store }, hours) => store.pass(hours),
  ),
} satisfies Record<string, Kind>;
export type KindName = keyof typeof kinds;
export const kindNames = Object.keys(kinds) as KindName[];

export interface Sequence {
  readonly seed: number;
  readonly topics: readonly Topic[];
  /** The arguments of a step follow from its number and from the jobs that exist then. So any step can be left out. */
  readonly steps: readonly { readonly kind: KindName; readonly number: number }[];
}

export function sequenceOf(seed: number): Sequence {
  const dice = new Dice(`sequence ${seed}`);
  const isLarge = seed % 9 === 0;
  const used: Topic[] = topics.filter(
    (topic) => dice.oneIn(2) || (isLarge && ['removal', 'flows'].includes(topic)),
  );
  const lots = kindNames.flatMap((name) => {
    const { topic, weight } = kinds[name];
    return topic === 'always' || used.includes(topic) ? Array<KindName>(weight).fill(name) : [];
  });
  const draw = (length: number) => Array.from({ length }, () => dice.pick(...lots));
  const names: KindName[] = isLarge
    ? [
        seed % 2 ? 'addLargeBulk' : 'addLargeFlow',
        ...draw(12),
        'promoteJobs',
        'clean',
        'drain',
        'obliterate',
      ]
    : draw(120);
  return { seed, topics: used, steps: names.map((kind, number) => ({ kind, number })) };
}

/** Leaves out steps as long as the sequence still fails. */
export async function shorten(
  sequence: Sequence,
  fails: (shorter: Sequence) => Promise<boolean>,
): Promise<Sequence> {
  let { steps } = sequence;
  for (let size = steps.length >> 1; size > 0; size >>= 1) {
    for (let start = steps.length - 1 - size; start >= 0; start -= size) {
      const fewer = steps.toSpliced(start, size);
      if (await fails({ ...sequence, steps: fewer })) steps = fewer;
    }
  }
  return { ...sequence, steps };
}
