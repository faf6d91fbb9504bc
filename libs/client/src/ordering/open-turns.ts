import type { Turn } from './turn.js';

interface Item {
  readonly key: string;
  readonly turn: Turn;
}

/** The keys of consecutive turns, sorted. */
interface Run {
  readonly items: readonly Item[];
  /** The number of its last turn. */
  readonly newest: number;
}

/**
 * Finds turns by their age or by a prefix of their keys. Its results include some turns that are
 * over. Keys are sorted only when a search needs them, so other calls do not pay for an index.
 */
export class OpenTurns {
  /** In the order of their numbers. A running search keeps its array, so nothing is moved in it. */
  #turns: Turn[] = [];
  #over = 0;
  /** Each run is less than half as long as the one before it, so a search visits few runs. */
  readonly #runs: Run[] = [];
  /** The runs cover this many of `#turns`. */
  #sorted = 0;

  get isEmpty(): boolean {
    return this.#turns.length === 0;
  }

  add(turn: Turn): void {
    this.#turns.push(turn);
  }

  /** Call this for each added turn when it is over. */
  countOver(): void {
    if (++this.#over * 2 <= this.#turns.length) return;
    this.#turns = this.#turns.filter(({ isOver }) => !isOver);
    this.#over = this.#sorted = this.#runs.length = 0;
  }

  /** The turns after the one with this number. The newest comes first, as it usually ends last. */
  *after(number: number): Generator<Turn, void> {
    const turns = this.#turns;
    for (let at = turns.length - 1; at >= 0; at--) {
      const turn = turns[at];
      if (turn === undefined || turn.number <= number) return;
      yield turn;
    }
  }

  /** The turns with a key under the prefix. It may omit those up to the one with this number. */
  under(prefix: string, number: number): Turn[] {
    this.#sortNewTurns();
    const found: Turn[] = [];
    for (const { items, newest } of this.#runs) {
      if (newest <= number) continue;
      for (let at = firstFrom(items, prefix); ; at++) {
        const item = items[at];
        if (item?.key.startsWith(prefix) !== true) break;
        found.push(item.turn);
      }
    }
    return found;
  }

  #sortNewTurns(): void {
    const turns = this.#turns.slice(this.#sorted);
    const newest = turns.at(-1)?.number;
    if (newest === undefined) return;
    this.#sorted = this.#turns.length;
    let items = turns.flatMap(itemsOf);
    while ((this.#runs.at(-1)?.items.length ?? Infinity) <= 2 * items.length) {
      items = items.concat(this.#runs.pop()?.items ?? []);
    }
    items.sort((one, other) => (one.key < other.key ? -1 : Number(one.key > other.key)));
    this.#runs.push({ items, newest });
  }
}

/** A read of a prefix holds up nothing, so no search finds it. */
function itemsOf(turn: Turn): Item[] {
  if (turn.prefix !== null && turn.isWrite) return [{ key: turn.prefix, turn }];
  return turn.groups.map(({ key }) => ({ key, turn }));
}

/** The position of the first item whose key is not below this one. */
function firstFrom(items: readonly Item[], key: string): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((items[middle]?.key ?? key) < key) low = middle + 1;
    else high = middle;
  }
  return low;
}
