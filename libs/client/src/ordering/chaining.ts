import { KeyCall } from '../keys/key-call.js';
import type { Call } from '../routing/call.js';
import type { Group, Turn } from './turn.js';

/** Takes the space for a call in a batch, and says whether it fits. The first call must fit. */
export type Fits = (call: KeyCall, isChained: boolean) => boolean;

/**
 * Takes the first calls for as long as they fit into a batch. A waiting call is chained behind them
 * if its earlier calls are all in that batch, because a node keeps the order of a batch's writes.
 * Otherwise a key would get only one write for each round trip.
 */
export function takeInOrder(ready: KeyCall[], fits: Fits): KeyCall[] {
  const batch: KeyCall[] = [];
  const chains = new Chains();
  let taken = 0;
  for (const call of ready) {
    if (!fits(call, false)) break;
    taken++;
    batch.push(call);
    // A node does not order a plain read, so the writes after it wait for its result.
    if (call.turn === null || call.turn.isOver || !call.turn.isWrite) continue;
    if (!chains.append(call.turn, batch, fits)) break;
  }
  ready.splice(0, taken);
  return batch;
}

/** Finds the chained calls for one batch. */
class Chains {
  /** For a group, how many of its turns are in the batch. For a turn, how many earlier groups. */
  #counts: Map<Group | Turn, number> | undefined;

  /** Chains calls behind this turn, and more behind those. Returns false if the batch is full. */
  append(first: Turn, batch: KeyCall[], fits: Fits): boolean {
    const added = [first];
    for (const { groups } of added) {
      for (const group of groups) {
        if (group.next === null || !this.#countTo(group, group.size)) continue;
        for (const turn of group.next.waiting ?? []) {
          const { call } = turn;
          if (!this.#countTo(turn, turn.waitsFor) || !mayChain(call, turn)) continue;
          if (!fits(call, true)) return false;
          if (!turn.isWrite) call.logRead();
          turn.isChained = true;
          added.push(turn);
          batch.push(call);
        }
      }
    }
    return true;
  }

  /** Adds one to a count, and returns whether it has now reached `all`. */
  #countTo(counted: Group | Turn, all: number): boolean {
    if (all === 1) return true;
    this.#counts ??= new Map();
    const count = (this.#counts.get(counted) ?? 0) + 1;
    this.#counts.set(counted, count);
    return count === all;
  }
}

/** A chained read needs a log entry, which is only worth it if a write waits behind the read. */
function mayChain(call: Call, { groups, isWrite }: Turn): call is KeyCall {
  if (!(call instanceof KeyCall) || call.query?.minIndex !== undefined) return false;
  return isWrite || groups.some(({ next }) => next !== null);
}
