import { inspect, isDeepStrictEqual } from 'node:util';
import { hourMs } from '@quorate/test-kit/hours';
import { vi } from 'vitest';
import type { Call, Topic } from './call.js';
import { Dice } from './dice.js';
import { DrivenQueue } from './driven-queue.js';
import { isExcluded, type Outcome, smoothOut } from './known-differences.js';
import { kinds, type Sequence } from './sequence.js';
import type { OpenStore } from './stores.js';
import { someText, someWorkerOptions } from './values.js';
import { viewsOf } from './view.js';

export interface Comparison {
  /** The calls up to the first that differed. */
  readonly calls: string[];
  readonly differences: string[];
  /** The kinds of calls that changed or returned something, and the names of the events. */
  readonly effects: Set<string>;
  stepsDone: number;
}

/** Sends each call to both stores, and stops at the first difference. */
export async function compare(
  sequence: Sequence,
  openRedis: OpenStore,
  openQuorate: OpenStore,
): Promise<Comparison> {
  const uses = (topic: Topic) => sequence.topics.includes(topic);
  const choices = { dice: new Dice(`options ${sequence.seed}`), uses };
  const names = (uses('flows') ? ['a', 'b'] : ['a']).map((name) => someText(choices, name));
  const options = someWorkerOptions(choices);
  const stores = await Promise.all([openRedis(), openQuorate()]);
  // This stops only Date. Timers keep real time.
  // The time is in the past, because times in the future would change the order of jobs in later tests of this process.
  vi.setSystemTime('2020-01-01');
  const [redis = [], quorate = []] = stores.map((store) =>
    names.map((name) => new DrivenQueue(store, name, options)),
  );
  try {
    await Promise.all([...redis, ...quorate].map((queue) => queue.ready()));
    const comparison = await runSteps(sequence, redis, quorate);
    comparison.calls.unshift(`new Worker(${show(options)})`);
    return comparison;
  } finally {
    await Promise.all([...redis, ...quorate].map((queue) => queue.close()));
    await Promise.all(stores.map((store) => store.close()));
    vi.useRealTimers();
  }
}

async function runSteps(
  { seed, steps, topics }: Sequence,
  redis: DrivenQueue[],
  quorate: DrivenQueue[],
): Promise<Comparison> {
  const comparison: Comparison = { calls: [], differences: [], effects: new Set(), stepsDone: 0 };
  const uses = (topic: Topic) => topics.includes(topic);
  let views = asJson(await viewsOf(redis));
  for (const { kind, number } of steps) {
    comparison.stepsDone++;
    const dice = new Dice(`step ${seed} ${number}`);
    const view = dice.pick(...views.slice(0, 1), ...views);
    let ids = 0;
    const newId = () => `j${100 + number}-${100 + ids++}`;
    const call = kinds[kind].plan({ dice, uses, view, views, newId });
    if (call === null) continue;

    vi.setSystemTime(
      Date.now() + 1000 + (kind === 'passHours' ? Number(call.args[0]) * hourMs : 0),
    );
    const step = { kind, args: call.args, job: view.jobs[call.jobId ?? ''], view, views };
    if (isExcluded(step)) continue;
    const target = call.jobId ? `${view.name} ${call.jobId} (${step.job?.state})` : view.name;
    comparison.calls.push(
      `${new Date().toISOString().slice(11, 19)} ${target}: ${kind}(${call.args.map(show).join(', ')})`,
    );
    const [expected, actual] = await Promise.all([
      outcomeOf(call, view.name, redis),
      outcomeOf(call, view.name, quorate),
    ]);
    if (!isDeepStrictEqual(expected, actual)) {
      comparison.differences.push(
        ...differencesOf(smoothOut(step, expected), smoothOut(step, actual), kind),
      );
    }
    if (comparison.differences.length > 0) break;

    const events = expected.views.flatMap((each) => each.events.splice(0));
    const hasChanged = events.length > 0 || !isDeepStrictEqual(views, expected.views);
    if (hasChanged || hasContent(expected.result)) comparison.effects.add(kind);
    for (const { event } of events) comparison.effects.add(`event ${event}`);
    ({ views } = expected);
  }
  return comparison;
}

async function outcomeOf(call: Call, name: string, queues: DrivenQueue[]): Promise<Outcome> {
  const answer = await call.run(queues.find(({ queue }) => queue.name === name)!).then(
    (result) => ({ result }),
    (error: unknown) => ({ error: String(error), code: (error as { code?: unknown }).code }),
  );
  return asJson({ ...answer, views: await viewsOf(queues) });
}

function differencesOf(expected: unknown, actual: unknown, path: string): string[] {
  if (isDeepStrictEqual(expected, actual)) return [];
  if (
    !isObject(expected) ||
    !isObject(actual) ||
    Array.isArray(expected) !== Array.isArray(actual) ||
    /\.(events|order)$/.test(path)
  ) {
    return [`${path}\n  Redis:   ${show(expected)}\n  Quorate: ${show(actual)}`];
  }
  return Object.keys({ ...expected, ...actual }).flatMap((key) =>
    differencesOf(expected[key], actual[key], `${path}.${key}`),
  );
}

function hasContent(value: unknown): boolean {
  return isObject(value) ? Object.values(value).some(hasContent) : Boolean(value);
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}

function asJson<Value>(value: Value): Value {
  return JSON.parse(JSON.stringify(value)) as Value;
}

function show(value: unknown): string {
  return inspect(value, {
    depth: 9,
    breakLength: Infinity,
    compact: true,
    maxStringLength: 130,
    maxArrayLength: 30,
  });
}
