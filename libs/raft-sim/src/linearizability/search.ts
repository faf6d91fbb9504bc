import { after, type Operation, type Value } from './operation.js';

export type Verdict = 'linearizable' | 'violated' | 'undetermined';

/** The beginning or the end of an operation, in a list ordered by time. */
interface Event {
  readonly operation: number;
  /** The end of the operation; null if this event is the end. */
  readonly end: Event | null;
  before: Event | null;
  next: Event | null;
}

interface Chosen {
  readonly begin: Event;
  readonly stateBefore: Value;
}

/**
 * Searches for an order in which the operations on one key could have taken effect, each between its beginning
 * and its end (Wing & Gong 1993, with the cache of visited states from Lowe 2017). An operation without an
 * end may take effect at any later time or never, which is the same as taking effect last.
 * @param maxStates maximum number of states; if more are needed, the result is `undetermined`
 */
export function search(operations: readonly Operation[], maxStates: number): Verdict {
  const first: Event = { operation: -1, end: null, before: null, next: null };
  link(first, operations);
  const visited = new VisitedStates(operations.length);
  const chosen: Chosen[] = [];
  let missing = operations.filter(({ ended }) => ended !== null).length;
  let state: Value = null;
  let event = first.next;
  while (missing > 0 && event !== null) {
    const operation = operations[event.operation];
    if (operation === undefined) throw new RangeError('the event has no operation');
    if (event.end !== null) {
      const stateAfter = after(state, operation);
      if (stateAfter !== undefined && visited.add(event.operation, stateAfter)) {
        if (visited.size > maxStates) return 'undetermined';
        chosen.push({ begin: event, stateBefore: state });
        state = stateAfter;
        if (operation.ended !== null) missing--;
        takeOut(event);
        event = first.next;
      } else event = event.next;
    } else {
      // The operation ends here without having taken effect, so the last choice was wrong: undo it.
      const last = chosen.pop();
      if (last === undefined) return 'violated';
      state = last.stateBefore;
      visited.leave(last.begin.operation);
      if (operations[last.begin.operation]?.ended !== null) missing++;
      putBack(last.begin);
      event = last.begin.next;
    }
  }
  return 'linearizable';
}

function link(first: Event, operations: readonly Operation[]): void {
  const events = operations.flatMap(({ begun, ended }, operation) => {
    const end: Event = { operation, end: null, before: null, next: null };
    const begin: Event = { operation, end, before: null, next: null };
    return [
      { at: begun, event: begin },
      { at: ended ?? Infinity, event: end },
    ];
  });
  events.sort((a, b) => (a.at === b.at ? 0 : a.at - b.at));
  let last = first;
  for (const { event } of events) {
    last.next = event;
    event.before = last;
    last = event;
  }
}

/** Removes both events of an operation that has taken effect. */
function takeOut(begin: Event): void {
  unlink(begin);
  if (begin.end !== null) unlink(begin.end);
}

function unlink(event: Event): void {
  if (event.before !== null) event.before.next = event.next;
  if (event.next !== null) event.next.before = event.before;
}

/** Undoes `takeOut`. Calls must be undone in reverse order. */
function putBack(begin: Event): void {
  if (begin.end !== null) relink(begin.end);
  relink(begin);
}

function relink(event: Event): void {
  if (event.before !== null) event.before.next = event;
  if (event.next !== null) event.next.before = event;
}

interface Visited {
  readonly chosen: Uint32Array;
  readonly state: Value;
}

/** The set of operations that have taken effect, and all sets that were tried before, each with its state. */
class VisitedStates {
  private readonly chosen: Uint32Array;
  private readonly visited = new Map<number, Visited[]>();
  private count = 0;

  constructor(operations: number) {
    this.chosen = new Uint32Array(Math.ceil(operations / 32));
  }

  get size(): number {
    return this.count;
  }

  /**
   * Adds an operation to the set, with the state after it.
   * @returns false, and adds nothing, if this combination was tried before
   */
  add(operation: number, state: Value): boolean {
    this.flip(operation);
    const key = this.hash(state);
    const same = this.visited.get(key);
    if (same?.some((each) => each.state === state && isEqual(each.chosen, this.chosen)) === true) {
      this.flip(operation);
      return false;
    }
    const visited = { chosen: this.chosen.slice(), state };
    if (same === undefined) this.visited.set(key, [visited]);
    else same.push(visited);
    this.count++;
    return true;
  }

  /** Removes an operation from the set. */
  leave(operation: number): void {
    this.flip(operation);
  }

  private flip(operation: number): void {
    const word = operation >>> 5;
    this.chosen[word] = (this.chosen[word] ?? 0) ^ (1 << (operation & 31));
  }

  private hash(state: Value): number {
    let hash = (state ?? -1) | 0;
    for (const word of this.chosen) {
      hash = Math.imul(hash ^ word, 0x9e3779b1);
      hash ^= hash >>> 15;
    }
    return hash;
  }
}

function isEqual(a: Uint32Array, b: Uint32Array): boolean {
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}
