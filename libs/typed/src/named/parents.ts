/** How often each parent refers to an object that has several references. */
class Shared {
  readonly counts = new Map<object, number>();

  change(parent: object, by: number): void {
    const count = (this.counts.get(parent) ?? 0) + by;
    if (count === 0) this.counts.delete(parent);
    else this.counts.set(parent, count);
  }
}

/** For each object of a state, the objects that refer to it. */
export class Parents {
  /** Most objects have one reference, and then the value is their parent. */
  private readonly byChild = new Map<object, object>();

  has(child: object): boolean {
    return this.byChild.has(child);
  }

  add(child: object, parent: object): void {
    const known = this.byChild.get(child);
    if (known === undefined) this.byChild.set(child, parent);
    else if (known instanceof Shared) known.change(parent, 1);
    else {
      const shared = new Shared();
      shared.change(known, 1);
      shared.change(parent, 1);
      this.byChild.set(child, shared);
    }
  }

  remove(child: object, parent: object): void {
    const known = this.byChild.get(child);
    if (!(known instanceof Shared)) return void this.byChild.delete(child);
    known.change(parent, -1);
    const { counts } = known;
    if (counts.size === 0) this.byChild.delete(child);
    // Otherwise each object that was ever moved would keep a Map.
    else if (counts.size === 1) {
      for (const [only, count] of counts) if (count === 1) this.byChild.set(child, only);
    }
  }

  /**
   * Searches upwards for one of the reachable objects, and adds the way there to them. If there is no way, it returns the
   * object and all that lead to it. The objects take turns, so that neither a long chain nor many parents hide a short way.
   */
  cutOff(start: object, reachable: Set<object>): Iterable<object> {
    if (reachable.has(start)) return [];
    const cameFrom = new Map<object, object | undefined>([[start, undefined]]);
    const turns: (readonly [object, Iterator<object>])[] = [[start, this.of(start)]];
    for (const turn of turns) {
      const [child, parents] = turn;
      const next = parents.next();
      if (next.done === true) continue;
      const parent = next.value;
      if (reachable.has(parent)) {
        for (let at: object | undefined = child; at; at = cameFrom.get(at)) reachable.add(at);
        return [];
      }
      turns.push(turn);
      if (cameFrom.has(parent)) continue;
      cameFrom.set(parent, child);
      turns.push([parent, this.of(parent)]);
    }
    return cameFrom.keys();
  }

  of(child: object): Iterator<object> {
    const known = this.byChild.get(child);
    if (known instanceof Shared) return known.counts.keys();
    return (known === undefined ? [] : [known]).values();
  }
}
