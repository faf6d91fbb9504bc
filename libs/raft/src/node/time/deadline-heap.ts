/** Immutable, because a snapshot in progress may share it. */
export interface Deadline {
  readonly name: string;
  readonly afterMs: number;
  /** The cluster time from which it has passed. Infinity until the next time entry starts it. */
  readonly at: number;
}

/** A binary heap of deadlines, the earliest first. */
export class DeadlineHeap {
  private readonly items: Deadline[] = [];

  get size(): number {
    return this.items.length;
  }

  get first(): Deadline | undefined {
    return this.items[0];
  }

  add(deadline: Deadline): void {
    const { items } = this;
    let position = items.length;
    while (position > 0) {
      const above = (position - 1) >> 1;
      const parent = items[above];
      if (parent === undefined || !isBefore(deadline, parent)) break;
      items[position] = parent;
      position = above;
    }
    items[position] = deadline;
  }

  removeFirst(): void {
    const { items } = this;
    const last = items.pop();
    if (last === undefined || items.length === 0) return;
    let position = 0;
    for (;;) {
      const left = 2 * position + 1;
      const below = isBefore(items[left + 1], items[left] ?? last) ? left + 1 : left;
      const child = items[below];
      if (child === undefined || !isBefore(child, last)) break;
      items[position] = child;
      position = below;
    }
    items[position] = last;
  }
}

/** Names decide between equal times, so that a node that has restored a snapshot has the same order as the others. */
function isBefore(one: Deadline | undefined, other: Deadline): boolean {
  if (one === undefined) return false;
  return one.at === other.at ? one.name < other.name : one.at < other.at;
}
