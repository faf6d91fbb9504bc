import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster } from './cluster.js';

interface Load {
  /** Timeout of a request. */
  readonly timeoutMs?: number;
  /** Number of concurrent writes. */
  readonly concurrency?: number;
  /** Time between an answer and the next write, to leave processor time for the tested programs. */
  readonly pauseMs?: number;
  /** Number of different keys. By default every write has a new key. */
  readonly keys?: number;
  /** Whether the nodes report all messages of the writes to open dashboards. */
  readonly traced?: boolean;
}

/** Writes keys to the nodes in turn until it is stopped, and counts the acknowledged writes. */
export class Writer {
  acknowledged = 0;
  #running = true;
  #next = 0;
  readonly #finished: Promise<unknown>;

  constructor(
    private readonly cluster: Cluster,
    private readonly ids: readonly string[],
    private readonly load: Load = {},
  ) {
    this.#finished = this.#run();
  }

  async stop(): Promise<void> {
    this.#running = false;
    await this.#finished;
  }

  async #run(): Promise<void> {
    const { concurrency = 1 } = this.load;
    const urls = await Promise.all(this.ids.map((id) => this.cluster.urlOf(id)));
    await Promise.all(Array.from({ length: concurrency }, () => this.#write(urls)));
  }

  async #write(urls: readonly string[]): Promise<void> {
    const { timeoutMs = 3_000, pauseMs = 0, keys = Infinity, traced = false } = this.load;
    while (this.#running) {
      const i = this.#next++;
      const [key, value] = [`load-${i % keys}`, String(i)];
      const url = `${urls[i % urls.length]}/kv/${key}`;
      const init = {
        method: 'PUT',
        body: value,
        headers: traced ? { 'quorate-trace': `load-${i}` } : {},
        signal: AbortSignal.timeout(timeoutMs),
      };
      const response = await fetch(url, init).catch(() => null);
      await response?.arrayBuffer().catch(() => null);
      if (response?.ok === true) this.acknowledged += 1;
      if (pauseMs > 0) await sleep(pauseMs);
    }
  }
}
