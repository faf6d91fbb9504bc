import { type LeaseGranted, maxRenewals, RenewalList } from '@quorate/contract';
import type { QuorateError } from '../error.js';
import { checkLocksByName, newOrOlder, renewEach } from '../legacy/older-node.js';
import { type CallTerms, maxTimeoutMs } from '../routing/call.js';
import type { KnownNode } from '../routing/known-node.js';
import type { Instant } from './instant.js';
import { keepTrying } from './keep-trying.js';
import { lostInCluster, type RenewedLease } from './renewed-lease.js';
import type { Requests } from './requests.js';

const renewalsPerTtl = 4;

/** An older node does not name the requests for locks. */
type Renewal = LeaseGranted & { readonly requests?: readonly number[] };

/** Renews the leases with one TTL together. The same request finds the locks that were taken from them. */
export class Renewals {
  readonly leases = new Set<RenewedLease>();
  readonly #intervalMs: number;
  readonly #ended = new AbortController();
  #dueAt = Infinity;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** @param onEnd is called when the last lease has ended. No lease may be added afterwards. */
  constructor(
    private readonly requests: Requests,
    ttlMs: number,
    private readonly onEnd: () => void,
  ) {
    this.#intervalMs = Math.min(ttlMs, maxTimeoutMs) / renewalsPerTtl;
  }

  add(lease: RenewedLease, sentAt: Instant): void {
    this.leases.add(lease);
    lease.signal.addEventListener('abort', () => this.#remove(lease));
    this.#renewAt(Math.min(this.#dueAt, sentAt.steady + this.#intervalMs));
  }

  #remove(lease: RenewedLease): void {
    this.leases.delete(lease);
    if (this.leases.size > 0) return;
    clearTimeout(this.#timer);
    this.#ended.abort();
    this.onEnd();
  }

  #renewAt(time: number): void {
    this.#dueAt = time;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#renewAll(), Math.max(time - performance.now(), 0));
  }

  /** A renewal does not wait for the one before it, whose connection may be lost. */
  #renewAll(): void {
    this.#renewAt(performance.now() + this.#intervalMs);
    for (const lease of this.leases) lease.checkClock();
    const due = [...this.leases];
    while (due.length > 0) void this.#renew(due.splice(0, maxRenewals));
  }

  async #renew(leases: readonly RenewedLease[]): Promise<void> {
    // The answer may not know of a lock that is granted from now on.
    const checks = leases.map((lease) => ({
      lease,
      held: [...lease.lockRequests].filter(({ isWorking }) => isWorking),
    }));
    const terms = { timeoutMs: 2 * this.#intervalMs, signal: this.#ended.signal };
    const sent = await keepTrying(terms, (each) => this.#send(leases, each)).catch(() => null);
    if (sent === null) return;
    for (const { lease, held } of checks) {
      const renewal = sent.answer.find(({ id }) => id === lease.id);
      if (renewal === undefined) {
        lease.end(lostInCluster);
        continue;
      }
      lease.renewed(sent.sentAt);
      if (renewal.requests !== undefined) {
        const open = new Set(renewal.requests);
        for (const lock of held) lock.checked(open.has(lock.number), renewal.index);
      } else if (held.length > 0) {
        // The next renewal is followed by another check.
        checkLocksByName(this.requests, lease, held, terms).catch(() => undefined);
      }
    }
  }

  #send(leases: readonly RenewedLease[], terms: CallTerms) {
    return this.requests.call('read', terms, async (node, signal) => {
      // A lease that the client has given up must expire.
      const ids = leases.filter((lease) => !lease.signal.aborted).map(({ id }) => id);
      try {
        return await renewAt(node, ids, signal);
      } catch (error) {
        for (const lease of leases) lease.lastFailure = error as QuorateError;
        throw error;
      }
    });
  }
}

/** Resolves with the leases that have not ended. */
async function renewAt(node: KnownNode, ids: number[], signal: AbortSignal): Promise<Renewal[]> {
  if (ids.length === 0) return [];
  const all = { method: 'POST', path: '/leases/renew', json: { ids } } as const;
  return newOrOlder<Renewal[]>(
    node,
    async () => (await node.json(all, RenewalList, signal)).items,
    () => renewEach(node, ids, signal),
  );
}
