import type { HistoryResult } from '@quorate/client';
import { onDestroy } from 'svelte';
import type { Problem } from '../../../api/failure.js';
import { groupsAround } from '../logic/branch.js';
import { type KeySelection, readChanges } from './kv-api.js';
import { LiveRead } from './live-read.svelte.js';
import { useLiveStore } from './live-store.svelte.js';

/** A node sends each value whole, so a page of large values is a large download. */
const changesInPage = { key: 10, folder: 50 };
const minRestMs = 500;
/** The pause after a search, as a multiple of its duration. It limits the node's load. */
const restFactor = 20;

type PageAfter = { readonly after: string | undefined; readonly page: HistoryResult };

/** One page of a node's history at a time. Create it while a component is created. */
export class ChangePages {
  readonly #store = useLiveStore();
  #cursors = $state.raw<readonly string[]>([]);
  readonly #read: LiveRead<PageAfter>;
  #revision = 0;
  #shown: PageAfter | undefined;
  readonly page: HistoryResult | undefined;

  /** @param isPaused while true, the rows stay in their place */
  constructor(selected: KeySelection, isPaused: () => boolean) {
    const isKey = typeof selected === 'string';
    const name = isKey ? selected : (groupsAround(selected.prefix).at(-1) ?? '');
    const closed = new AbortController();
    onDestroy(() => closed.abort());
    const options = { limit: changesInPage[isKey ? 'key' : 'folder'], signal: closed.signal };
    // Another node may not have reached a cursor yet, so it starts with its newest page.
    $effect.pre(() => {
      if (this.#store.source) this.#cursors = [];
    });
    this.#read = new LiveRead(
      () => {
        // Older pages get no new changes, and a node that rejects the read would do so again.
        const isFinal = this.problem ? !this.problem.retryable : this.hasNewer || isPaused();
        if (!isFinal) this.#revision = this.#store.revisionOf(name);
        return this.#revision;
      },
      async (source) => {
        const after = this.#cursors.at(-1);
        return { after, page: await readChanges(source, selected, { ...options, after }) };
      },
      (tookMs) => minRestMs + restFactor * tookMs,
    );
    this.page = $derived.by(() => {
      const latest = this.#read.answer?.value;
      if (!isPaused() || latest?.after !== this.#shown?.after) this.#shown = latest;
      return this.#shown?.page;
    });
  }

  get problem(): Problem | null {
    return this.#read.problem;
  }

  get hasNewer(): boolean {
    return this.#cursors.length > 0;
  }

  readonly older = (): void => {
    const next = this.page?.next;
    if (next && next !== this.#cursors.at(-1)) this.#turn([...this.#cursors, next]);
  };

  readonly newer = (): void => this.#turn(this.#cursors.slice(0, -1));

  readonly retry = (): void => this.#read.readNow();

  #turn(cursors: readonly string[]): void {
    this.#cursors = cursors;
    this.#read.readNow();
  }
}
