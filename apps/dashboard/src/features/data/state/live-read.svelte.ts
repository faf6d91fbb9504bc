import { untrack } from 'svelte';
import { type Problem, problemOf } from '../../../api/failure.js';
import { pageTime } from '../../../state/page-clock.js';
import type { Source } from './kv-api.js';
import { useLiveStore } from './live-store.svelte.js';

interface Reading<T> {
  readonly value: T;
  readonly source: Source;
  /** Page time of its arrival. */
  readonly at: number;
}

/** A read that is repeated when its revision or source changes, one at a time. Create it while a component is created. */
export class LiveRead<T> {
  /** The last answer stays until the next one arrives. */
  answer = $state.raw<Reading<T> | null>(null);
  problem = $state.raw<Problem | null>(null);
  #last: { readonly source: Source; readonly revision: unknown } | null = null;
  #isBusy = $state(false);

  /** @param restMsAfter how long it waits after an answer */
  constructor(
    revisionOf: () => number | string,
    private readonly read: (source: Source) => Promise<T>,
    private readonly restMsAfter = (_tookMs: number, _value: T) => 0,
  ) {
    const store = useLiveStore();
    $effect(() => {
      const [source, revision] = [store.source, revisionOf()];
      const canWait = this.#isBusy || revision === this.#last?.revision;
      if (source === null || (canWait && source === this.#last?.source)) return;
      untrack(() => void this.#run(source, revision));
    });
  }

  /** Reads without waiting for the pause to end, because the user has asked for it. */
  readonly readNow = (): void => {
    if (this.#last) void this.#run(this.#last.source, this.#last.revision);
  };

  async #run(source: Source, revision: unknown): Promise<void> {
    const attempt = (this.#last = { source, revision });
    this.#isBusy = true;
    const start = performance.now();
    const [result] = await Promise.allSettled([this.read(source)]);
    if (attempt !== this.#last) return;
    this.problem = result.status === 'rejected' ? problemOf(result.reason, 'read') : null;
    if (result.status === 'fulfilled') {
      this.answer = { value: result.value, source, at: pageTime() };
      const restMs = this.restMsAfter(performance.now() - start, result.value);
      await new Promise((resolve) => setTimeout(resolve, restMs));
    }
    if (attempt === this.#last) this.#isBusy = false;
  }
}
