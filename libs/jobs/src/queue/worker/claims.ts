import type { Condition, Entry, Operation } from '@quorate/client';
import { hasCode } from '@quorate/client/internals';
import { type Fence, maxTxnOperations } from '@quorate/contract';
import type { WorkerContext } from './context.js';
import { shareMs } from './due-jobs.js';
import type { RunningTicket, Ticket } from '../layout.js';

/** A claim takes three operations for each job, and one for the bell. */
export const maxClaim = Math.floor((maxTxnOperations - 1) / 3);
/** Every node keeps what a transaction has read, in case it is repeated. More data than this gets reads of its own. */
const maxReadCharacters = 64 * 1024;
/** A busy worker rings the bell this often, to keep its share of the tickets. */
const ringMs = shareMs / 4;
/** More claims and ends may need several requests, which can overtake each other. A ring then costs little per job. */
const maxConcurrencyWithoutRing = 16;

export interface ClaimedJob {
  readonly former: Ticket;
  readonly running: RunningTicket;
  /** The grant under which the job was claimed. */
  readonly fence: Fence;
  /** null if someone has removed the job's key. */
  readonly data: Entry | null;
}

interface Claimant {
  readonly fence: Fence;
  /** Rings the bell even if another worker was faster. */
  readonly wantsShare: boolean;
  /** A job whose running ticket probably still exists when the claim is applied. */
  readonly held: ClaimedJob | undefined;
}

/** Turns due tickets into running tickets of this worker, and reads the data of their jobs. */
export class Claims {
  /** The mean size of the jobs of the last claim. */
  #jobCharacters = 0;
  #nextRingAt = 0;

  constructor(private readonly context: WorkerContext) {}

  /** Claims all or nothing. After an error, the tickets may be this worker's all the same. */
  async claim(tickets: readonly Ticket[], claimant: Claimant): Promise<ClaimedJob[]> {
    const { fence, wantsShare } = claimant;
    const { db, layout, id, terms } = this.context;
    const readsData = this.#jobCharacters * tickets.length <= maxReadCharacters;
    const reads = tickets.map((one) => ({ type: 'get', key: layout.key('jobs', one.id) }) as const);
    const moves = tickets.flatMap((ticket) => [
      { type: 'remove', key: layout.keyOf(ticket) } as const,
      layout.put(this.#runningAfter(ticket)),
    ]);
    const unclaimed = tickets.map((ticket) => ({ key: layout.keyOf(ticket), exists: true }));
    const notice = this.#noticeToOthers(claimant);
    const transaction = {
      if: [fence, ...unclaimed, ...notice.if],
      then: [...(readsData ? reads : []), ...moves, ...notice.then],
      else: wantsShare ? [layout.ring(id)] : [],
    };
    const answer = await db.txn(transaction, terms).catch((error: unknown) => {
      if (!hasCode(error, 'read-too-large')) throw error;
      this.#jobCharacters = Infinity;
      return null;
    });
    if (answer === null) return this.claim(tickets, claimant);
    if (!answer.succeeded) {
      this.#nextRingAt = 0;
      return [];
    }
    const data = readsData
      ? reads.map((_, i) => answer.results[i]?.found)
      : await Promise.all(reads.map(({ key }) => db.getEntry(key, terms)));
    this.#jobCharacters =
      data.reduce((sum, one) => sum + (one?.value.length ?? 0), 0) / data.length;
    return tickets.map((former, i) => {
      const running = { ...this.#runningAfter(former), index: answer.index };
      return { former, running, fence, data: data[i] ?? null };
    });
  }

  /**
   * Other workers must know of this worker, in case it dies. A ring costs an event for each of them, and they already know a worker
   * that has a running ticket under the same grant. So a claim either rings the bell, or has such a ticket as a condition.
   */
  #noticeToOthers({ fence, held }: Claimant): { if: Condition[]; then: Operation[] } {
    const { layout, id, settings } = this.context;
    const isRingDue =
      settings.concurrency > maxConcurrencyWithoutRing || performance.now() >= this.#nextRingAt;
    if (!isRingDue && held?.fence === fence) {
      return { if: [{ key: layout.keyOf(held.running), index: held.running.index }], then: [] };
    }
    this.#nextRingAt = performance.now() + ringMs;
    return { if: [], then: [layout.ring(id)] };
  }

  #runningAfter({ id, attempts }: Ticket): Ticket {
    return { state: 'running', place: this.context.id, attempts: attempts + 1, id };
  }
}
