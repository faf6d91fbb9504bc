import { pause } from '@quorate/client/internals';

interface LockRenewerOptions {
  readonly lockMs: number;
  readonly concurrency: number;
  readonly renew: (id: string, token: string) => Promise<unknown>;
}

/**
 * BullMQ renews a lock only while the processor runs. But a claimed job may wait for its start behind further claims, and the end
 * of a job may wait for a busy or full store. This class renews the locks during those two waits.
 */
export class LockRenewer {
  readonly #unstarted = new Map<string, { token: string; claims: number }>();
  readonly #releasing = new Set<{ id: string; token: string }>();
  #claims = 0;
  #openClaims = 0;

  constructor(private readonly options: LockRenewerOptions) {}

  /** Never rejects. */
  async renewUntil(signal: AbortSignal): Promise<void> {
    const { lockMs, renew } = this.options;
    while (!signal.aborted) {
      const unstarted = this.#openClaims > 0 ? [...this.#unstarted] : [];
      await Promise.allSettled([
        ...unstarted.map(([id, { token }]) => renew(id, token)),
        ...[...this.#releasing].map(({ id, token }) => renew(id, token)),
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

  /** Stops renewing a job after as many later claims as the worker has slots. By then, BullMQ has started the job or dropped it. */
  whileClaiming<T>(claim: Promise<T>): Promise<T> {
    this.#claims++;
    this.#openClaims++;
    for (const [id, { claims }] of this.#unstarted) {
      if (this.#claims - claims < this.options.concurrency) break;
      this.started(id);
    }
    return claim.finally(() => this.#openClaims--);
  }

  whileReleasing<T>(job: { id: string; token: string }, release: Promise<T>): Promise<T> {
    this.started(job.id);
    this.#releasing.add(job);
    return release.finally(() => this.#releasing.delete(job));
  }
}
