import { BatchAnswer } from '@quorate/contract';
import { untrack } from 'svelte';
import { SvelteSet } from 'svelte/reactivity';
import { backend } from '../../../api/backend.js';
import { request } from '../../../api/request.js';
import { oneLine } from '../../../text/visible.js';
import { textOf } from '../logic/value-text.js';
import { readKey, type Source } from './kv-api.js';
import { LiveRead } from './live-read.svelte.js';
import { useLiveStore } from './live-store.svelte.js';

/** A node sends only whole values, so a larger value gets no preview. */
const maxBytes = 4096;
const maxCharacters = 80;
/** The pause between two requests, for example while the user scrolls. */
const restMs = 200;

interface ListedKey {
  readonly key: string;
  readonly bytes: number;
  readonly index: number;
}

interface Value {
  readonly index: number;
  /** null for a binary value. */
  readonly text: string | null;
}

/** The start of each visible key's value, read in batches. Create it while a component is created. */
export class Previews {
  readonly #shown = new SvelteSet<ListedKey>();
  readonly #store = useLiveStore();
  readonly #read = new LiveRead(
    () =>
      JSON.stringify([
        this.#store.refreshes,
        [...this.#shown].map(({ key, index }) => [key, index]),
      ]),
    (source) => this.#readChanged(source),
    (_tookMs, previews) => (previews.size > 0 ? restMs : 0),
  );
  #readAtRefresh = 0;

  /** Keeps the preview of a key current until the returned function is called. */
  keep({ key, bytes, index }: ListedKey): () => void {
    const listed = { key, bytes, index };
    if (bytes > 0 && bytes <= maxBytes) untrack(() => this.#shown.add(listed));
    return () => this.#shown.delete(listed);
  }

  /** null if the value is empty, large, binary or not read yet. */
  textOf(key: string): string | null {
    return this.#read.problem ? null : (this.#read.answer?.value.get(key)?.text ?? null);
  }

  async #readChanged(source: Source): Promise<ReadonlyMap<string, Value>> {
    // After a refresh, the same index may belong to another cluster.
    const { refreshes } = this.#store;
    const known = refreshes === this.#readAtRefresh ? this.#read.answer?.value : undefined;
    const previews = new Map<string, Value>();
    const changed: string[] = [];
    for (const { key, index } of this.#shown) {
      const preview = known?.get(key);
      if (preview && preview.index >= index) previews.set(key, preview);
      else changed.push(key);
    }
    const results = changed.length > 0 ? await readKeys(source, changed) : [];
    for (const [at, key] of changed.entries()) {
      const result = results[at];
      if (result) previews.set(key, { ...result, text: result.text && startOf(result.text) });
    }
    this.#readAtRefresh = refreshes;
    return previews;
  }
}

/** The node has listed these keys, so its local copy is at least as recent as the listing. */
async function readKeys({ address }: Source, keys: readonly string[]): Promise<(Value | null)[]> {
  const consistency = 'local';
  // A POST would become part of a simulated run, and of its link.
  if (backend().isSimulated) {
    const found = await Promise.all(keys.map((key) => readKey({ address, consistency }, key)));
    return found.map((one) => one && { index: one.index, text: textOf(one.value) });
  }
  const json = { operations: keys.map((key) => ({ type: 'get', key })) };
  const batch = { method: 'POST', path: '/batch', query: { consistency }, json } as const;
  const { results } = await request(address, batch, BatchAnswer);
  return results.map((one) =>
    'value' in one ? { index: one.index, text: one.encoding === 'utf8' ? one.value : null } : null,
  );
}

export function startOf(text: string): string {
  const line = text.replaceAll(/\s+/g, ' ').trim();
  return oneLine(line.slice(0, maxCharacters)) + (line.length > maxCharacters ? '…' : '');
}
