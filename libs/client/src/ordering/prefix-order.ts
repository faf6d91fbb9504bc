import { OpenTurns } from './open-turns.js';
import type { Turn } from './turn.js';

/**
 * Orders the calls on a prefix with the calls on its keys. A removal waits for all earlier calls
 * under its prefix, and holds up all later ones. A read of a prefix only waits for the writes.
 *
 * A turn on a prefix stands in for all turns that it waits for. So a search stops at the latest
 * such turn, and many calls on one prefix do not each visit the same writes.
 */
export class PrefixOrder {
  readonly #writes = new OpenTurns();
  readonly #reads = new OpenTurns();
  /** The latest open removal of each prefix. */
  readonly #removals = new Map<string, Turn>();
  /** Includes the length of each prefix in `#removals`. */
  readonly #lengths = new Set<number>();
  /** The latest open read of each prefix. */
  readonly #prefixReads = new Map<string, Turn>();

  get hasWrites(): boolean {
    return !this.#writes.isEmpty;
  }

  /** Lets a turn wait for the earlier turns that its groups do not cover. */
  add(turn: Turn): void {
    if (turn.prefix !== null) this.#addOnPrefix(turn, turn.prefix);
    else if (this.#removals.size > 0) {
      turn.waitFor(turn.groups.flatMap(({ key }) => this.removalOf(key) ?? []).values());
    }
    this.#listOf(turn).add(turn);
  }

  /** Call this for each turn when it is over. */
  remove(turn: Turn): void {
    this.#listOf(turn).countOver();
    if (turn.prefix === null) return;
    const latest = turn.isWrite ? this.#removals : this.#prefixReads;
    if (latest.get(turn.prefix) === turn) latest.delete(turn.prefix);
    if (this.#removals.size === 0) this.#lengths.clear();
  }

  /**
   * The latest open removal that covers a key or a prefix. It waits for all other such removals.
   */
  removalOf(key: string): Turn | undefined {
    let latest: Turn | undefined;
    for (const length of this.#lengths) {
      latest = laterOf(latest, this.#removals.get(key.slice(0, length)));
    }
    return latest;
  }

  writesAfter(number: number): Generator<Turn, void> {
    return this.#writes.after(number);
  }

  readsAfter(number: number): Generator<Turn, void> {
    return this.#reads.after(number);
  }

  #addOnPrefix(turn: Turn, prefix: string): void {
    const sameRead = turn.isWrite ? undefined : this.#prefixReads.get(prefix);
    const latest = laterOf(this.removalOf(prefix), sameRead);
    const lists = turn.isWrite ? [this.#writes, this.#reads] : [this.#writes];
    const earlier = lists.flatMap((list) => list.under(prefix, latest?.number ?? 0));
    turn.waitFor(earlier.concat(latest ?? []).values());
    (turn.isWrite ? this.#removals : this.#prefixReads).set(prefix, turn);
    if (turn.isWrite) this.#lengths.add(prefix.length);
  }

  #listOf({ isWrite }: Turn): OpenTurns {
    return isWrite ? this.#writes : this.#reads;
  }
}

function laterOf(one: Turn | undefined, other: Turn | undefined): Turn | undefined {
  return (one?.number ?? 0) > (other?.number ?? 0) ? one : other;
}
