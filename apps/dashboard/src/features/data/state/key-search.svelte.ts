import { KeySearch as Found } from '@quorate/contract';
import { readJson, type Source } from './kv-api.js';
import { type Problem, problemOf } from '../../../api/failure.js';
import { TreeRows } from '../logic/tree-rows.js';

/** Keys after which a search pauses. */
const hitsAtOnce = 500;

/** Searches keys that contain a text. Each request covers a part of the keys. */
export class KeySearch {
  #items = $state.raw<Found['items']>([]);
  /** The last key that was searched. */
  reached = $state.raw<string | null>(null);
  state = $state<'searching' | 'paused' | 'done' | 'failed'>('done');
  problem = $state.raw<Problem | null>(null);
  readonly rows = $derived(TreeRows.found(this.#items));
  #turn = 0;
  #asked: { readonly source: Source; readonly text: string } | null = null;

  constructor(private readonly prefix = '') {}

  find(source: Source, text: string): void {
    this.#asked = { source, text };
    this.#items = [];
    this.reached = null;
    void this.#search(hitsAtOnce);
  }

  /** Continues after a pause or a failure. */
  more(): void {
    if (this.state === 'searching') return;
    void this.#search(this.#items.length + hitsAtOnce);
  }

  stop(): void {
    this.#turn += 1;
    if (this.state === 'searching') this.state = 'paused';
  }

  async #search(enough: number): Promise<void> {
    if (this.#asked === null) return;
    const { source, text } = this.#asked;
    this.#turn += 1;
    const turn = this.#turn;
    this.state = 'searching';
    this.problem = null;
    try {
      do {
        const limit = Math.min(hitsAtOnce, enough - this.#items.length);
        const query = {
          prefix: this.prefix,
          contains: text,
          after: this.reached ?? '',
          limit: String(limit),
        };
        const { items, next } = await readJson(source, '/kv', Found, query);
        if (turn !== this.#turn) return;
        this.#items = [...this.#items, ...items];
        this.reached = next;
      } while (this.reached !== null && this.#items.length < enough);
      this.state = this.reached === null ? 'done' : 'paused';
    } catch (error) {
      if (turn !== this.#turn) return;
      this.state = 'failed';
      this.problem = problemOf(error, 'read');
    }
  }
}
