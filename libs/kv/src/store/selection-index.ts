import type { Selection } from '@quorate/contract';

/** What selects one name. A set of one would take several times the memory of the name. */
export type Group<Member> = Member | Set<Member>;

export function membersOf<Member>(group: Group<Member>): Iterable<Member> {
  return group instanceof Set ? group : [group];
}

/** Finds what selects a key or lock, and takes no time for the members that select others. */
export class SelectionIndex<Member extends object> {
  readonly members = new Set<Member>();
  readonly #byKey = new ByName<Member>();
  readonly #byLock = new ByName<Member>();
  /** Prefixes are grouped by their length, so a key needs one lookup for each length. */
  readonly #byPrefix = new Map<number, ByName<Member>>();

  /** @returns a function that removes the member */
  add(member: Member, selection: Selection): () => void {
    this.#update('add', member, selection);
    return () => this.#update('delete', member, selection);
  }

  /** A member can be in several of the groups, and a group can occur twice. */
  groupsOf(subject: { readonly key: string } | { readonly name: string }): Group<Member>[] {
    const groups: Group<Member>[] = [];
    if ('name' in subject) {
      this.#byLock.collect(subject.name, groups);
      return groups;
    }
    const { key } = subject;
    this.#byKey.collect(key, groups);
    for (const [length, prefixes] of this.#byPrefix) {
      if (length <= key.length) prefixes.collect(key.slice(0, length), groups);
    }
    return groups;
  }

  #update(action: 'add' | 'delete', member: Member, selection: Selection): void {
    this.members[action](member);
    for (const key of selection.key) this.#byKey[action](key, member);
    for (const name of selection.lock) this.#byLock[action](name, member);
    for (const prefix of selection.prefix) {
      const prefixes = this.#byPrefix.get(prefix.length) ?? new ByName();
      prefixes[action](prefix, member);
      if (prefixes.isEmpty) this.#byPrefix.delete(prefix.length);
      else this.#byPrefix.set(prefix.length, prefixes);
    }
  }
}

class ByName<Member> {
  readonly #groups = new Map<string, Group<Member>>();

  get isEmpty(): boolean {
    return this.#groups.size === 0;
  }

  add(name: string, member: Member): void {
    const group = this.#groups.get(name);
    if (group instanceof Set) group.add(member);
    else this.#groups.set(name, group === undefined ? member : new Set([group, member]));
  }

  delete(name: string, member: Member): void {
    const group = this.#groups.get(name);
    if (group instanceof Set) group.delete(member);
    if (group instanceof Set ? group.size === 0 : group === member) this.#groups.delete(name);
  }

  collect(name: string, found: Group<Member>[]): void {
    const group = this.#groups.get(name);
    if (group !== undefined) found.push(group);
  }
}
