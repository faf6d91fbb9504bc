import { StateLevel, StateList } from '@quorate/contract';
import { SvelteMap } from 'svelte/reactivity';
import { onCode, type Problem, problemOf } from '../../../api/failure.js';
import { idOf, type Page, pageSize, type Place, stateRows } from '../logic/state-rows.js';
import { readJson, type Source } from './kv-api.js';
import { LiveRead } from './live-read.svelte.js';
import { useLiveStore } from './live-store.svelte.js';

const maxRestMs = 3_000;
const minRestMs = 250;
/** A node lists all fields of an object for each page, which takes long for a large one. */
export const restMsAfter = (tookMs: number) => Math.min(Math.max(minRestMs, 5 * tookMs), maxRestMs);

/** null if the state has nothing there. */
export function readLevel(source: Source, { state, path }: Place, start: number, limit: number) {
  const query = { path, start: String(start), limit: String(limit) };
  return readJson(source, `/states/${encodeURIComponent(state)}`, StateLevel, query).catch(
    onCode('state-not-found', () => null),
  );
}

/**
 * The named states of one node as a tree. Only branches with a visible row are read, and read again when their state
 * has changed. Create it while a component is created.
 */
export class StateBrowser {
  readonly #store = useLiveStore();
  readonly list = new LiveRead(
    () => this.#store.logRevision,
    (source) => readJson(source, '/states', StateList),
    restMsAfter,
  );
  readonly #states = $derived(this.list.answer?.value.items ?? []);
  /** Where the user wants each branch to begin; null if it is closed. A state is open at first. */
  readonly #starts = new SvelteMap<string, number | null>();
  readonly #pages = new SvelteMap<string, Page>();
  /** The latest request for each branch. */
  readonly #requests = new SvelteMap<string, { wanted: string; isBusy: boolean }>();
  readonly rows = $derived(stateRows(this.#states, this));

  isOpen(place: Place): boolean {
    return this.#startOf(place) !== null;
  }

  pageOf(place: Place): Page | undefined {
    return this.#pages.get(idOf(place));
  }

  /** Changes with a state. For a read that has failed, it also changes when the page tries again. */
  revisionOf(state: string, problem: Problem | null | undefined): string {
    const index = this.#states.find(({ name }) => name === state)?.index ?? 0;
    return problem ? `${index} ${this.#store.refreshes}` : `${index}`;
  }

  /** Opens a branch, or closes it and forgets its content. */
  toggle(place: Place): void {
    const [id, wasOpen] = [idOf(place), this.isOpen(place)];
    for (const map of [this.#starts, this.#pages, this.#requests]) {
      for (const one of map.keys()) if (`${one}/`.startsWith(`${id}/`)) map.delete(one);
    }
    this.#starts.set(id, wasOpen ? null : 0);
  }

  showPage(place: Place, start: number): void {
    this.#starts.set(idOf(place), start);
    this.#requests.delete(idOf(place));
  }

  /** In an effect: keeps a branch current. */
  keep(place: Place): void {
    const [source, start] = [this.#store.source, this.#startOf(place)];
    const request = this.#requests.get(idOf(place));
    if (source === null || start === null || request?.isBusy === true) return;
    const wanted = this.revisionOf(place.state, this.pageOf(place)?.problem);
    if (request?.wanted !== wanted) void this.#read(source, place, start, wanted);
  }

  #startOf(place: Place): number | null {
    const start = this.#starts.get(idOf(place));
    return start === undefined && place.path === '' ? 0 : (start ?? null);
  }

  async #read(source: Source, place: Place, start: number, wanted: string): Promise<void> {
    const [id, request, began] = [idOf(place), { wanted, isBusy: true }, performance.now()];
    this.#requests.set(id, request);
    const page = await readLevel(source, place, start, pageSize).then(
      (level) => ({ start, level, problem: null }),
      (error: unknown) => ({ start, level: null, problem: problemOf(error, 'read') }),
    );
    if (this.#requests.get(id) !== request) return;
    this.#pages.set(id, page);
    const restMs = page.problem ? 0 : restMsAfter(performance.now() - began);
    await new Promise((resolve) => setTimeout(resolve, restMs));
    if (this.#requests.get(id) === request) this.#requests.set(id, { wanted, isBusy: false });
  }
}
