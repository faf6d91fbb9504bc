const frontSize = 256;

/**
 * A map that finds its oldest entry quickly. A new iterator of a `Map` first skips all deleted entries, which is slow in a
 * large map that evicts its oldest ones. A retained iterator would keep the map's former hash tables alive.
 */
export class FifoMap<Key, Value> extends Map<Key, Value> {
  /** The first keys in insertion order, so that one iterator serves many evictions. */
  private readonly front = new Set<Key>();

  /** Yields the oldest entry until the map is empty. The caller must delete that entry, or leave the loop. */
  *oldest(): Generator<[Key, Value], void, undefined> {
    while (this.size > 0) {
      if (this.front.size === 0) this.fillFront();
      for (const key of this.front) yield [key, this.get(key) as Value];
    }
  }

  override delete(key: Key): boolean {
    this.front.delete(key);
    return super.delete(key);
  }

  override clear(): void {
    this.front.clear();
    super.clear();
  }

  private fillFront(): void {
    for (const key of this.keys()) if (this.front.add(key).size === frontSize) return;
  }
}
