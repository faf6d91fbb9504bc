import { type Address, type DeadlineRecords, field } from './deadline-records.js';

/** A binary heap of deadlines, the earliest first. Any of them can be removed in logarithmic time. */
export class DeadlineHeap {
  /** An array of numbers is one object for the garbage collector. */
  readonly addresses: Address[] = [];

  constructor(private readonly records: DeadlineRecords) {}

  get first(): Address | undefined {
    return this.addresses[0];
  }

  add(address: Address): void {
    this.put(address, this.risen(address, this.addresses.length));
  }

  remove(address: Address): void {
    const last = this.addresses.pop();
    if (last === undefined || last === address) return;
    // The last one usually belongs near the bottom. Searching from there halves the comparisons.
    const gap = this.sunk(this.records.get(address, field.position));
    this.put(last, this.risen(last, gap));
  }

  /** A record of this heap was copied to this address. */
  moved(to: Address): void {
    this.put(to, this.records.get(to, field.position));
  }

  /** Moves later parents down into the gap. Returns where the gap is then. */
  private risen(address: Address, gap: number): number {
    while (gap > 0) {
      const above = (gap - 1) >> 1;
      const parent = this.addresses[above];
      if (parent === undefined || !isBefore(this.records, address, parent)) break;
      this.put(parent, gap);
      gap = above;
    }
    return gap;
  }

  /** Moves the earlier child up into the gap, until the gap has no children. Returns where it is then. */
  private sunk(gap: number): number {
    const { addresses, records } = this;
    for (;;) {
      const left = 2 * gap + 1;
      const below = isBefore(records, addresses[left + 1], addresses[left]) ? left + 1 : left;
      const child = addresses[below];
      if (child === undefined) return gap;
      this.put(child, gap);
      gap = below;
    }
  }

  private put(address: Address, position: number): void {
    this.addresses[position] = address;
    this.records.set(address, field.position, position);
  }
}

/**
 * Names decide between equal times, so that a node that has restored a snapshot has the same order as the others. Unstarted
 * deadlines need no order. A missing one comes last.
 */
export function isBefore(
  records: DeadlineRecords,
  one: Address | undefined,
  other: Address | undefined,
): boolean {
  if (one === undefined || other === undefined) return one !== undefined;
  const at = records.get(one, field.at);
  const otherAt = records.get(other, field.at);
  return at === otherAt && at !== Infinity ? records.hasLowerName(one, other) : at < otherAt;
}
