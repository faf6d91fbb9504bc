import type { MetricsSample } from '@quorate/contract';
import type { MetricsSampler } from './metrics-sampler.js';

/** Five minutes at one sample a second. */
const MAX_SAMPLES = 300;
const UNWATCHED_INTERVAL_MS = 5000;

/** The latest samples of a node. While no client asks for new ones, it takes one every five seconds. */
export class MetricsHistory {
  readonly #samples: MetricsSample[] = [];
  readonly #timer = setInterval(() => this.next(performance.now()), UNWATCHED_INTERVAL_MS).unref();

  constructor(private readonly sampler: Pick<MetricsSampler, 'next' | 'stop'>) {}

  /** Oldest first. */
  get samples(): MetricsSample[] {
    return [...this.#samples];
  }

  /** The sample that is due at `now` (milliseconds, monotonic), or null. */
  next(now: number): MetricsSample | null {
    const sample = this.sampler.next(now);
    if (sample === null) return null;
    if (this.#samples.push(sample) > MAX_SAMPLES) this.#samples.shift();
    this.#timer.refresh();
    return sample;
  }

  stop(): void {
    clearInterval(this.#timer);
    this.sampler.stop();
  }
}
