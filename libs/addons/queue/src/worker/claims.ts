import type { Entry, Fence } from '@quorate/client';
import { hasCode, maxTxnOperations } from '@quorate/client/internals';
import type { WorkerContext } from './context.js';
import type { RunningTicket, Ticket } from '../layout.js';

/** A claim takes three operations for each job, and one for the bell. */
export const maxClaim = Math.floor((maxTxnOperations - 1) / 3);
/** Every node keeps what a transaction has read, in case it is repeated. More data than this gets reads of its own. */
const maxReadCharacters = 64 * 1024;

export interface ClaimedJob {
  readonly former: Ticket;
  readonly running: RunningTicket;
  /** The grant under which the job was claimed. */
  readonly fence: Fence;
  /** null if someone has removed the job's key. */
  readonly data: Entry | null;
}

/** Turns due tickets into running tickets of this worker, and reads the data of their jobs. */
export class Claims {
  /** The mean size of the jobs of the last claim. */
  #jobCharacters = 0;

  constructor(private readonly context: WorkerContext) {}

  /**
   * Claims all or nothing. After an error, the tickets may be this worker's all the same.
   * @param wantsShare rings the bell even if another worker was faster
   */
  async claim(
    tickets: readonly Ticket[],
    fence: Fence,
    wantsShare: boolean,
  ): Promise<ClaimedJob[]> {
    const { db, layout, id, terms } = this.context;
    const readsData = this.#jobCharacters * tickets.length <= maxReadCharacters;
    const reads = tickets.map((one) => ({ type: 'get', key: layout.key('jobs', one.id) }) as const);
    const moves = tickets.flatMap((ticket) => [
      { type: 'remove', key: layout.keyOf(ticket) } as const,
      layout.put(this.#runningAfter(ticket)),
    ]);
    const transaction = {
      if: [fence, ...tickets.map((ticket) => ({ key: layout.keyOf(ticket), exists: true }))],
      then: [...(readsData ? reads : []), ...moves, layout.ring(id)],
      else: wantsShare ? [layout.ring(id)] : [],
    };
    const answer = await db.txn(transaction, terms).catch((error: unknown) => {
      if (!hasCode(error, 'read-too-large')) throw error;
      this.#jobCharacters = Infinity;
      return null;
    });
    if (answer === null) return this.claim(tickets, fence, wantsShare);
    if (!answer.succeeded) return [];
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

  #runningAfter({ id, attempts }: Ticket): Ticket {
    return { state: 'running', place: this.context.id, attempts: attempts + 1, id };
  }
}
