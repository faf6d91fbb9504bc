import { newestFirst } from './names.js';

/** The ids of the snapshots in a directory. Decides which of them may be removed. */
export class StoredSnapshots {
  private readonly retain: number;
  private ids: readonly string[];
  private readonly holds = new Map<string, number>();
  private readonly recentlyRead = new Set<string>();

  constructor(retain: number, ids: readonly string[]) {
    this.retain = retain;
    this.ids = [...ids].sort(newestFirst);
  }

  get latest(): string | null {
    return this.ids[0] ?? null;
  }

  has(id: string): boolean {
    return this.ids.includes(id);
  }

  add(id: string): void {
    this.ids = [...this.ids, id].sort(newestFirst);
  }

  /** Prevents the removal of this snapshot until the returned function is called. */
  hold(id: string): () => void {
    this.holds.set(id, (this.holds.get(id) ?? 0) + 1);
    return () => {
      const left = (this.holds.get(id) ?? 0) - 1;
      if (left === 0) this.holds.delete(id);
      else this.holds.set(id, left);
    };
  }

  /**
   * A follower reads a snapshot in many pieces. After a read, the snapshot is not removed until a whole
   * interval between two new snapshots passes without another read.
   */
  read(id: string): void {
    this.recentlyRead.add(id);
  }

  /** Called after each new snapshot. Forgets and returns those beyond the limit that are not in use. */
  takeSurplus(): readonly string[] {
    const surplus = this.ids
      .slice(this.retain)
      .filter((id) => !this.holds.has(id) && !this.recentlyRead.has(id));
    this.recentlyRead.clear();
    this.ids = this.ids.filter((id) => !surplus.includes(id));
    return surplus;
  }
}
