import type { CallOptions, Client } from '@quorate/client';
import { listKeys } from '../queue-access.js';

const pageLength = 1000;
const maxLength = 4 * pageLength;
/** Sorts after every ticket. */
const end = '\uffff';

/** A cached list of the first tickets in a folder. It may contain removed tickets. It has no gaps, as long as `note` gets each new ticket. */
export class FirstTickets {
  #tickets: string[] = [];
  /** The list is complete up to this key. */
  #bound = '';
  /** The tickets that were added (true) or removed (false) while a listing is running. They are applied to its result. */
  #changes: Map<string, boolean> | null = null;

  constructor(
    private readonly db: Client,
    readonly prefix: string,
  ) {}

  get known(): readonly string[] {
    return this.#tickets;
  }

  get isComplete(): boolean {
    return this.#bound === end;
  }

  forget(): void {
    this.#tickets = [];
    this.#bound = '';
    this.#changes = null;
  }

  note(key: string, exists: boolean): void {
    if (!key.startsWith(this.prefix)) return;
    this.#changes?.set(key, exists);
    if (key > this.#bound) return;
    const tickets = this.#tickets;
    const position = this.#countBelow(key);
    if ((tickets[position] === key) === exists) return;
    if (exists) tickets.splice(position, 0, key);
    else tickets.splice(position, 1);
    if (tickets.length <= maxLength) return;
    tickets.length = maxLength - pageLength;
    this.#bound = tickets.at(-1) ?? '';
  }

  readonly listMore = async (options: CallOptions): Promise<void> => {
    const bound = this.#bound;
    const changes = (this.#changes = new Map<string, boolean>());
    try {
      const range = { after: bound || undefined, limit: pageLength };
      const page = await listKeys(this.db, this.prefix, { ...options, ...range });
      if (changes !== this.#changes || bound !== this.#bound) return;
      this.#changes = null;
      this.#tickets.push(...page);
      this.#bound = page[pageLength - 1] ?? end;
      for (const [key, exists] of changes) this.note(key, exists);
    } finally {
      if (changes === this.#changes) this.#changes = null;
    }
  };

  #countBelow(key: string): number {
    let [low, high] = [0, this.#tickets.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#tickets[middle] ?? '') < key) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
