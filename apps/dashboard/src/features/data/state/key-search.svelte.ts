import { KeyList, KeySearch as Found } from '@quorate/contract';
import { readJson, type Source } from './kv-api.js';
import { type Problem, problemOf } from '../../../api/failure.js';
import { TreeRows } from '../logic/tree-rows.js';
import { type Hit, searchValues } from '../logic/value-search.js';

/** Keys after which a search pauses. */
const hitsAtOnce = 500;
/** A search in values also pauses after it has downloaded this much. */
const bytesAtOnce = 64 * 1024 * 1024;

/** Searches keys that contain a text. Each request covers a part of the keys. */
export class KeySearch {
  #items = $state.raw<readonly Hit[]>([]);
  inValues = $state(false);
  searchedBytes = $state(0);
  /** The last key that was searched. */
  reached = $state.raw<string | null>(null);
  state = $state<'searching' | 'paused' | 'done' | 'failed'>('done');
  problem = $state.raw<Problem | null>(null);
  readonly rows = $derived(TreeRows.found(this.#items));
  #turn = 0;
  #asked: { readonly source: Source; readonly text: string } | null = null;

  constructor(private readonly prefix = '') {}

  find(source: Source, text: string, { inValues = false } = {}): void {
    this.inValues = inValues;
    this.searchedBytes = 0;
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
    const enoughBytes = this.searchedBytes + bytesAtOnce;
    this.state = 'searching';
    this.problem = null;
    try {
      do {
        const page = await this.#nextPage(source, text, enough - this.#items.length);
        if (turn !== this.#turn) return;
        this.#items = [...this.#items, ...page.items];
        this.reached = page.next;
        this.searchedBytes += page.searchedBytes;
      } while (
        this.reached !== null &&
        this.#items.length < enough &&
        this.searchedBytes < enoughBytes
      );
      this.state = this.reached === null ? 'done' : 'paused';
    } catch (error) {
      if (turn !== this.#turn) return;
      this.state = 'failed';
      this.problem = problemOf(error, 'read');
    }
  }

  /** A node searches only names, so values are downloaded and searched here. */
  async #nextPage(source: Source, text: string, wanted: number) {
    const range = { prefix: this.prefix, after: this.reached ?? '' };
    if (this.inValues) {
      const { items, next } = await readJson(source, '/kv', KeyList, { ...range, limit: '1000' });
      return { ...searchValues(items, text), next };
    }
    const query = { ...range, contains: text, limit: String(wanted) };
    return { ...(await readJson(source, '/kv', Found, query)), searchedBytes: 0 };
  }
}
