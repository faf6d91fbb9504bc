import { mergedEffect, type NameSample, nameSample, type StoreEffect } from '@quorate/contract';
import type { NodeHistory } from './node-history.js';
import { Series } from './series.js';

/** Actions of typed states, or the labels of a custom state machine's commands. */
interface Calls {
  readonly type: 'action' | 'command';
  readonly names: NameSample;
}

export type Effect = StoreEffect | Calls;

const isCalls = (effect: Effect): effect is Calls =>
  effect.type === 'action' || effect.type === 'command';

/** The effects of one type from `since` to `t`. */
interface TimedEffect {
  readonly key: string;
  readonly since: number;
  t: number;
  effect: Effect;
}

/** Effects within this time are kept as one, so that a busy cluster does not push out older ones at once, ms. */
const keptAsOneMs = 500;

export function merged(one: Effect, other: Effect): Effect {
  if (!isCalls(one) && !isCalls(other)) return mergedEffect(one, other);
  const first = [...one.names.first, ...other.names.first];
  return { type: one.type, names: nameSample(first, one.names.more + other.names.more) };
}

/** Reads each record of a node's trace once. Each type has its own limit, so that writes push out no lock or lease. */
class EffectReader {
  readonly byType = new Map<Effect['type'], Series<TimedEffect>>();
  /** Records read, including those that the trace has removed since. */
  #read = 0;

  readNew({ id, trace }: NodeHistory): void {
    for (const { t, record } of trace.all().slice(Math.max(0, this.#read - trace.dropped))) {
      if (record.kind !== 'mark') continue;
      for (const effect of record.effects ?? []) this.#add(id, t, effect);
      if (record.actions) this.#add(id, t, { type: 'action', names: record.actions });
      if (record.labels) this.#add(id, t, { type: 'command', names: record.labels });
    }
    this.#read = trace.dropped + trace.length;
  }

  #add(node: string, t: number, effect: Effect): void {
    const series = this.byType.getOrInsertComputed(effect.type, () => new Series<TimedEffect>(500));
    const { last } = series;
    if (last && t - last.since < keptAsOneMs) {
      last.t = t;
      last.effect = merged(last.effect, effect);
    } else series.push({ key: `${node}/${effect.type}/${t}`, since: t, t, effect });
  }
}

const readers = new WeakMap<NodeHistory, EffectReader>();

/** The latest effects that a node has applied in a period. Those of one type are in the order of time. */
export function effectsOf(node: NodeHistory, after: number, until: number): TimedEffect[] {
  const reader = readers.getOrInsertComputed(node, () => new EffectReader());
  reader.readNew(node);
  return [...reader.byType.values()].flatMap((series) => series.between(after, until));
}
