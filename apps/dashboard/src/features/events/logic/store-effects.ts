import { mergedEffect, type StoreEffect } from '@quorate/contract';
import { Series } from '../../../history/series.js';

interface TimedEffect {
  readonly t: number;
  /** Its place among all effects, because several have the same time. */
  readonly seq: number;
  effect: StoreEffect;
}

/** Further effects of a type within a second extend the previous one. */
const mostPerSecond = 5;

/** The latest effects on a node's store. Each type has its own limit, so that writes push out no lock or lease. */
export class StoreEffects {
  readonly #byType = new Map<StoreEffect['type'], Series<TimedEffect>>();
  #seq = 0;

  add(t: number, effect: StoreEffect): void {
    const series = this.#byType.get(effect.type) ?? new Series<TimedEffect>(200);
    this.#byType.set(effect.type, series);
    const recent = series.between(t - 1_000, t);
    const previous = recent.length >= mostPerSecond ? recent.at(-1) : undefined;
    if (previous) previous.effect = mergedEffect(previous.effect, effect);
    else series.push({ t, seq: this.#seq++, effect });
  }

  all(): TimedEffect[] {
    const all = [...this.#byType.values()].flatMap((series) => series.all());
    return all.sort((one, other) => one.seq - other.seq);
  }
}
