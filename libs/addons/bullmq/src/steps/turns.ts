import { pause } from '@quorate/client/internals';
import { isJobRecord, isTurn, turnKeyOf } from '../layout.js';
import type { Draft } from './draft.js';
import type { Step } from './step.js';
import type { Store } from './store.js';

/** If a process dies with a turn, others wait this long. */
const turnMs = 2000;
const maxPauseMs = 50;
const pollMs = 5;

/**
 * The turns of one TransactionQueue. A nearby process that keeps rewriting a key, such as a limiter, would win every conflict. So a
 * step that has lost twice takes the turn for that key, and other processes pause the steps that would rewrite it.
 * A turn only decides who is next. Conditions still keep the data correct.
 */
export class Turns {
  /** The turns that steps hold or are requesting. */
  readonly #own = new Set<string>();

  constructor(private readonly store: Store) {}

  /** Makes the draft conflict with the turns of others. Returns whether such a turn is known already. */
  mustGiveWay(draft: Draft): boolean {
    // All steps share the holder's transaction, and two holders never wait for each other.
    if (this.#own.size > 0) return false;
    return rewrittenBy(draft).some(
      (key) => draft.hasRoomForCondition && draft.get(turnKeyOf(key), 'probably missing') !== null,
    );
  }

  /** Waits a moment, and reads again whether the turns have ended. Never rejects. */
  async giveWay({ draft }: Step): Promise<void> {
    const { cache } = this.store;
    const turns = draft?.keys.filter(isTurn) ?? [];
    await pause(pollMs, { realTime: true });
    await cache.load(turns, {}).catch(() => {
      // The step's transaction then meets the cause, and handles it.
      for (const turn of turns) cache.set(turn, null);
    });
  }

  /** Records a conflict, and returns the keys whose turns the step should take. */
  noteConflict(step: Step, outdatedKeys: readonly string[]): string[] {
    const { draft, lostKeys: before } = step;
    // A turn lasts for one attempt. A write that has won despite the turn may win again, so keeping it would only block the processes that wait.
    step.lostKeys = step.turns.length > 0 ? [] : outdatedKeys.filter((key) => !isTurn(key));
    this.end(step);
    if (draft === undefined || before.length === 0 || step.lostKeys.length === 0) return [];
    const lostTwice = step.lostKeys.filter((key) => before.includes(key));
    if (lostTwice.length > 0) return lostTwice;
    // Under global concurrency, each claim loses another job, while the shared count keeps its value.
    return rewrittenBy(draft).filter((key) => draft.keys.includes(key));
  }

  /** Resolves when a step that has lost a conflict should run again. Never rejects. */
  async takeOrPause(step: Step, keys: string[]): Promise<void> {
    await Promise.allSettled(keys.map((key) => this.#take(step, key)));
    if (step.state === 'ended') this.end(step);
    if (step.turns.length > 0) return;
    // Without a turn, for example in a full store, the step still has a chance after a random pause.
    await pause(Math.random() * Math.min(step.conflicts, maxPauseMs), { realTime: true });
  }

  end({ turns }: Step): void {
    for (const turn of turns.splice(0)) {
      this.#own.delete(turn);
      this.store.cache.set(turn, null);
      // If this fails, the TTL ends the turn.
      this.store.db.remove(turn).catch(() => null);
    }
  }

  async #take(step: Step, key: string): Promise<void> {
    const { db, cache } = this.store;
    const turn = turnKeyOf(key);
    if (this.#own.has(turn)) return;
    this.#own.add(turn);
    const then = [{ type: 'set', key: turn, value: '', ttlMs: turnMs } as const];
    const result = await db.txn({ if: [{ key: turn, exists: false }], then }).catch(() => null);
    if (!result?.succeeded) return void this.#own.delete(turn);
    step.turns.push(turn);
    await cache.load([key], {});
  }
}

/** The keys that a step reads and sets. A job's record counts only after `giveWayOn`, which saves a condition for each state change. */
function rewrittenBy({ rewritten, conditions, writes }: Draft): string[] {
  const keys = [...rewritten];
  for (const key of conditions.keys()) {
    const write = writes.get(key);
    if (write && write.type !== 'remove' && !isJobRecord(key)) keys.push(key);
  }
  return keys;
}
