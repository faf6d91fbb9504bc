import type { Selection } from '@quorate/contract';
import type { StoreChange, EndedLease, StoreWatcher } from './changes.js';
import { type Group, membersOf, SelectionIndex } from './selection-index.js';

/** Passes each change to the watchers that select it. */
export class Watchers implements StoreWatcher {
  readonly #ofEverything = new Set<StoreWatcher>();
  readonly #selecting = new SelectionIndex<StoreWatcher>();

  /**
   * With a selection, the watcher gets only the selected changes, and is not called for an entry without any.
   * @returns a function that removes the watcher. It is not called afterwards, not even for the present entry.
   */
  add(watcher: StoreWatcher, selection?: Selection): () => void {
    if (selection !== undefined) return this.#selecting.add(watcher, selection);
    this.#ofEverything.add(watcher);
    return () => void this.#ofEverything.delete(watcher);
  }

  applied(index: number, changes: readonly StoreChange[]): void {
    for (const watcher of this.#ofEverything) watcher.applied(index, changes);
    const { members } = this.#selecting;
    if (members.size === 0) return;
    for (const [watcher, selected] of this.#byWatcher(changes)) {
      if (members.has(watcher)) watcher.applied(index, selected);
    }
  }

  leaseEnded(lease: EndedLease): void {
    for (const watcher of this.#ofEverything) watcher.leaseEnded?.(lease);
  }

  replaced(): void {
    for (const watcher of [...this.#ofEverything, ...this.#selecting.members]) watcher.replaced();
  }

  /** The watchers of one name share one array, so a large entry is not copied for each of them. */
  #byWatcher(changes: readonly StoreChange[]): Map<StoreWatcher, readonly StoreChange[]> {
    const selected = new Map<StoreWatcher, readonly StoreChange[]>();
    const ofSeveralNames = new Map<StoreWatcher, (readonly StoreChange[])[]>();
    for (const [group, part] of this.#byGroup(changes)) {
      for (const watcher of membersOf(group)) {
        const first = selected.get(watcher);
        if (first === undefined) selected.set(watcher, part);
        else append(ofSeveralNames, watcher, part);
      }
    }
    if (ofSeveralNames.size === 0) return selected;
    const positions = new Map(changes.map((change, at) => [change, at]));
    const inOrder = (a: StoreChange, b: StoreChange) =>
      (positions.get(a) ?? 0) - (positions.get(b) ?? 0);
    for (const [watcher, parts] of ofSeveralNames) {
      const all = new Set(selected.get(watcher)?.concat(...parts));
      selected.set(watcher, [...all].sort(inOrder));
    }
    return selected;
  }

  #byGroup(changes: readonly StoreChange[]): Map<Group<StoreWatcher>, StoreChange[]> {
    const parts = new Map<Group<StoreWatcher>, StoreChange[]>();
    for (const change of changes) {
      for (const group of this.#selecting.groupsOf(change)) {
        if (parts.get(group)?.at(-1) !== change) append(parts, group, change);
      }
    }
    return parts;
  }
}

function append<Key, Item>(lists: Map<Key, Item[]>, key: Key, item: Item): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [item]);
  else list.push(item);
}
