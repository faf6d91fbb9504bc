import type { KeysChanged } from '@quorate/contract';
import { type FreshKeys, noFreshKeys, refreshed } from '../logic/fresh-keys.js';
import { groupsAround } from '../logic/key-tree.js';
import { Throttle } from '../../../state/throttle.js';
import type { Drafts } from './drafts.js';
import { KeyBrowser, type Source } from './key-browser.svelte.js';
import type { KeyEdit } from './key-edit.svelte.js';
import { KeySearch } from './key-search.svelte.js';
import { OpenKey } from './open-key.svelte.js';
import type { Writes } from './writes.svelte.js';

/** If the node reports changes without names, the open key is read again this often, ms. */
const rereadMs = 1_000;

/** All state of the Data page. */
export class DataDesk {
  readonly browser = new KeyBrowser();
  readonly search = new KeySearch();
  #source = $state.raw<Source | null>(null);
  #open = $state.raw<OpenKey | null>(null);
  #edit = $state.raw<KeyEdit | null>(null);
  #fresh = $state.raw(noFreshKeys);
  #isSubscribed = false;
  readonly #reread = new Throttle(rereadMs, () => this.reread());

  constructor(private readonly drafts: Drafts) {}

  get writes(): Writes {
    return this.drafts.writes;
  }

  get source(): Source | null {
    return this.#source;
  }

  get open(): OpenKey | null {
    return this.#open;
  }

  /** The edited or new key; null while nothing is edited. */
  get edit(): KeyEdit | null {
    return this.#edit;
  }

  /** Recently changed keys, which are highlighted. */
  get fresh(): FreshKeys {
    return this.#fresh;
  }

  /** Selects another node or consistency. */
  ask(source: Source | null, place: string): void {
    this.#source = source;
    this.#isSubscribed = false;
    this.browser.look(source, [...this.browser.openGroups, ...groupsAround(place)]);
    this.reread();
  }

  /** Reads everything again. */
  refresh(): void {
    this.browser.look(this.#source, this.browser.openGroups);
    this.reread();
  }

  /** Retries failed reads. */
  retry(): void {
    if (this.browser.problem !== null) this.refresh();
    else if (this.#open !== null && this.#open.problem !== null) this.reread();
    if (this.search.state === 'failed') this.search.more();
  }

  /** Shows a key, or its unsaved draft; null for none. */
  show(key: string | null): void {
    this.#edit = this.drafts.of(key);
    this.#open = key === null ? null : new OpenKey(key);
    this.reread();
  }

  reread(): void {
    if (this.#source !== null) void this.#open?.read(this.#source);
  }

  startEdit(): void {
    if (this.#open === null) return;
    const { key, found } = this.#open;
    this.#edit = this.drafts.of(key) ?? this.drafts.begin(key, found);
  }

  /** Begins a new key, optionally in a group, or continues the unsaved one. */
  startNew(prefix: string): void {
    this.#edit = this.drafts.unsaved.find(({ isNew }) => isNew) ?? this.drafts.begin(prefix, null);
  }

  endEdit(): void {
    this.drafts.discard(this.#edit);
    this.#edit = null;
    this.reread();
  }

  /**
   * Handles changes that the node reports. The first message after a connection names no keys, because
   * some changes may be missing.
   */
  told(changed: KeysChanged, now: number): void {
    const { changes } = changed;
    if (changes?.length === 0) {
      if (this.#isSubscribed) this.refresh();
      this.#isSubscribed = true;
      return;
    }
    this.browser.told(changed);
    if (changes === null) {
      if (this.#edit === null) this.#reread.request();
      return;
    }
    const keys = changes.map(({ key }) => key);
    this.#fresh = refreshed(this.#fresh, keys, now);
    for (const change of changes) this.#open?.told(change);
    if (this.#edit === null && this.#open?.change) this.reread();
  }

  close(): void {
    this.#reread.cancel();
    this.search.stop();
  }
}
