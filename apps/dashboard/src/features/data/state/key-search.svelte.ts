import { compareKeys, KeyList, KeySearch as Found } from '@quorate/contract';
import { createContext } from 'svelte';
import { SvelteMap } from 'svelte/reactivity';
import { readJson } from './kv-api.js';
import type { LiveStore } from './live-store.svelte.js';
import { noMemberUp, type Problem, problemOf } from '../../../api/failure.js';
import { TreeRows } from '../logic/tree-rows.js';
import { type Hit, searchValues } from '../logic/value-search.js';
import { textOf } from '../logic/value-text.js';

/** Keys after which a search pauses. */
const hitsAtOnce = 500;
/** A search in values also pauses after it has downloaded this much. */
const bytesAtOnce = 64 * 1024 * 1024;
/** A search in values waits this long for the next keystroke, because each start downloads them again. */
const typingMs = 300;
/** Limits automatic retries, because on a slow link the download itself makes the nodes seem to come and go. */
const maxAttempts = 5;

/** Searches keys that contain a text. Each request covers a part of the keys, and goes to the node that the page reads from by then. */
export class KeySearch {
  #items = $state.raw<readonly Hit[]>([]);
  /** The hit, if any, of each key that this page has written since. It overrides a page that was read earlier. */
  readonly #written = new SvelteMap<string, readonly Hit[]>();
  inValues = $state(false);
  searchedBytes = $state(0);
  /** The last key that was searched. */
  reached = $state.raw<string | null>(null);
  state = $state<'searching' | 'paused' | 'done' | 'failed'>('done');
  problem = $state.raw<Problem | null>(null);
  readonly rows = $derived.by(() => {
    const unchanged = this.#items.filter(({ key }) => !this.#written.has(key));
    const hits = [unchanged, ...this.#written.values()].flat();
    return TreeRows.found(hits.sort((a, b) => compareKeys(a.key, b.key)));
  });
  #turn = 0;
  text = '';
  /** The store's `refreshes` at each attempt to read the next page. */
  #attempts: number[] = [];

  constructor(private readonly store: Pick<LiveStore, 'source' | 'root' | 'refreshes'>) {}

  /** An empty text ends the search. @param inValues stays as it is, unless it is given */
  find(text: string, { inValues = this.inValues } = {}): void {
    const isTyping = inValues && this.inValues;
    this.inValues = inValues;
    this.searchedBytes = 0;
    [this.text, this.#items, this.#attempts] = [text, [], []];
    this.#written.clear();
    this.reached = null;
    void this.#search(hitsAtOnce, isTyping);
  }

  /** Continues after a pause or a failure. */
  more(): void {
    if (this.state === 'searching') return;
    void this.#search(this.#items.length + hitsAtOnce);
  }

  /** In an effect: continues after a failure once the page has another node or leader. */
  recover(): void {
    if (this.state !== 'failed' || !this.store.source) return;
    const isTried = this.#attempts.includes(this.store.refreshes);
    if (!isTried && this.#attempts.length < maxAttempts) this.more();
  }

  /** Applies a write of this page to the results. @param value null for a deletion */
  update(key: string, value: string | Uint8Array | null): void {
    if (this.text === '' || !key.startsWith(this.store.root)) return;
    this.#written.set(key, value === null ? [] : this.#hitsIn(key, value));
  }

  stop(): void {
    this.#turn += 1;
    if (this.state === 'searching') this.state = 'paused';
  }

  async #search(enough: number, isTyping = false): Promise<void> {
    const turn = ++this.#turn;
    if (this.text === '') return;
    const enoughBytes = this.searchedBytes + bytesAtOnce;
    this.state = 'searching';
    this.problem = null;
    if (isTyping) await new Promise((resolve) => setTimeout(resolve, typingMs));
    if (turn !== this.#turn) return;
    try {
      do {
        const page = await this.#nextPage(enough - this.#items.length);
        if (turn !== this.#turn) return;
        this.#items = [...this.#items, ...page.items];
        [this.reached, this.#attempts] = [page.next, []];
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
  async #nextPage(wanted: number) {
    const { source, root, refreshes } = this.store;
    this.#attempts.push(refreshes);
    if (!source) throw noMemberUp();
    const range = { prefix: root, after: this.reached ?? '' };
    if (this.inValues) {
      const { items, next } = await readJson(source, '/kv', KeyList, { ...range, limit: '1000' });
      return { ...searchValues(items, this.text), next };
    }
    const query = { ...range, contains: this.text, limit: String(wanted) };
    return { ...(await readJson(source, '/kv', Found, query)), searchedBytes: 0 };
  }

  /** The hit needs no index, because the page reads its previews again after a write. */
  #hitsIn(key: string, value: string | Uint8Array): Hit[] {
    const bytes = typeof value === 'string' ? new TextEncoder().encode(value) : value;
    const listed = { key, index: 0, bytes: bytes.length };
    if (!this.inValues) return key.includes(this.text) ? [listed] : [];
    const entry = { ...listed, value: textOf(bytes) ?? '', encoding: 'utf8' } as const;
    return searchValues([entry], this.text).items.map((hit) => ({ ...hit, ...listed }));
  }
}

export const [useKeySearch, provideKeySearch] = createContext<KeySearch>();
