import type { Selection } from '@quorate/contract';
import type { Change, StoreWatcher } from './changes.js';

/** The watchers of a store, indexed by what they select. So a write takes no time for the watchers of other keys. */
export class Watchers implements StoreWatcher {
  readonly #ofEverything = new Set<StoreWatcher>();
  readonly #selecting = new Set<StoreWatcher>();
  readonly #byKey = new ByName();
  readonly #byLock = new ByName();
  /** By the length of the prefix: a key needs one lookup for each length. */
  readonly #byPrefix = new Map<number, ByName>();

  /**
   * With a selection, the watcher is called only for entries with a selected change. It still gets all their changes.
   * @returns a function that removes the watcher
   */
  add(watcher: StoreWatcher, selection?: Selection): () => void {
    if (selection === undefined) {
      this.#ofEverything.add(watcher);
      return () => void this.#ofEverything.delete(watcher);
    }
    this.#update('add', watcher, selection);
    return () => this.#update('delete', watcher, selection);
  }

  applied(index: number, changes: readonly Change[]): void {
    for (const watcher of this.#ofEverything) watcher.applied(index, changes);
    if (this.#selecting.size === 0) return;
    const groups = this.#groupsFor(changes);
    if (groups.length === 0) return;
    const concerned = new Set([...new Set(groups)].flatMap((group) => [...group]));
    for (const watcher of concerned) watcher.applied(index, changes);
  }

  replaced(): void {
    for (const watcher of [...this.#ofEverything, ...this.#selecting]) watcher.replaced();
  }

  #groupsFor(changes: readonly Change[]): Group[] {
    const groups: Group[] = [];
    for (const change of changes) {
      if (change.type === 'lock') {
        this.#byLock.collect(change.name, groups);
        continue;
      }
      const { key } = change;
      this.#byKey.collect(key, groups);
      for (const [length, prefixes] of this.#byPrefix) {
        if (length <= key.length) prefixes.collect(key.slice(0, length), groups);
      }
    }
    return groups;
  }

  #update(action: 'add' | 'delete', watcher: StoreWatcher, selection: Selection): void {
    this.#selecting[action](watcher);
    for (const key of selection.key) this.#byKey[action](key, watcher);
    for (const name of selection.lock) this.#byLock[action](name, watcher);
    for (const prefix of selection.prefix) {
      const prefixes = this.#byPrefix.get(prefix.length) ?? new ByName();
      prefixes[action](prefix, watcher);
      if (prefixes.isEmpty) this.#byPrefix.delete(prefix.length);
      else this.#byPrefix.set(prefix.length, prefixes);
    }
  }
}

/** The watchers of one name. */
type Group = Set<StoreWatcher>;

class ByName {
  readonly #groups = new Map<string, Group>();

  get isEmpty(): boolean {
    return this.#groups.size === 0;
  }

  add(name: string, watcher: StoreWatcher): void {
    this.#groups.set(name, (this.#groups.get(name) ?? new Set()).add(watcher));
  }

  delete(name: string, watcher: StoreWatcher): void {
    const group = this.#groups.get(name);
    group?.delete(watcher);
    if (group?.size === 0) this.#groups.delete(name);
  }

  collect(name: string, found: Group[]): void {
    const group = this.#groups.get(name);
    if (group !== undefined) found.push(group);
  }
}
