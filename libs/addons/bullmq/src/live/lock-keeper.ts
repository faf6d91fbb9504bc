import { pause } from '@quorate/client/internals';

interface Terms {
  readonly lockMs: number;
  readonly concurrency: number;
  readonly renew: (id: string, token: string) => Promise<unknown>;
}

/**
 * BullMQ renews a lock only while the processor runs. But a claimed job may wait for its start behind further claims, and the end
 * of a job may wait for a busy or full store. This renews the locks in those two times.
 */
export class LockKeeper {
  readonly #unstarted = new Map<string, { token: string; claims: number }>();
  readonly #ending = new Set<{ id: string; token: string }>();
  #claims = 0;
  #openClaims = 0;

  constructor(private readonly terms: Terms) {}

  /** Never rejects. */
  async keepUntil(signal: AbortSignal): Promise<void> {
    const { lockMs, renew } = this.terms;
    while (!signal.aborted) {
      const unstarted = this.#openClaims > 0 ? [...this.#unstarted] : [];
      await Promise.allSettled([
        ...unstarted.map(([id, { token }]) => renew(id, token)),
        ...[...this.#ending].map(({ id, token }) => renew(id, token)),
      ]);
      await pause(Math.min(lockMs / 4, 10_000), { signal, unref: true, realTime: true });
    }
  }

  claimed(id: string, token: string): void {
    this.#unstarted.set(id, { token, claims: this.#claims });
  }

  started(id: string): void {
    this.#unstarted.delete(id);
  }

  /** No job waits behind more claims than the worker has slots. So a job that BullMQ has dropped is not renewed for ever. */
  duringClaim<T>(claim: Promise<T>): Promise<T> {
    this.#claims++;
    this.#openClaims++;
    for (const [id, { claims }] of this.#unstarted) {
      if (this.#claims - claims < this.terms.concurrency) break;
      this.started(id);
    }
    return claim.finally(() => this.#openClaims--);
  }

  duringEnd<T>(job: { id: string; token: string }, end: Promise<T>): Promise<T> {
    this.started(job.id);
    this.#ending.add(job);
    return end.finally(() => this.#ending.delete(job));
  }
}
