import {
  DeadlineRecords,
  encodeName,
  field,
  hashOf,
  none,
  type Address,
  type Deadline,
  type NameBytes,
} from './deadline-records.js';

/** A `Map` rehashes all its entries at once. With one map for a million names, that would delay heartbeats. */
const mapCount = 256;

/** All deadlines at one moment. Later changes do not alter them. */
export interface SavedDeadlines extends Iterable<Deadline> {
  readonly length: number;
}

/** Finds deadlines by name and by time. No change rebuilds anything large. */
export class DeadlineTable {
  size = 0;
  /** The length of all names together. */
  nameLength = 0;
  /** No unstarted deadline is shorter. Deleting a deadline does not raise this bound. */
  shortestUnstartedMs = Infinity;
  private readonly records = new DeadlineRecords();
  private readonly index = new NameIndex(this.records);
  /** The deadlines that were set since the last time entry. */
  private readonly unstarted = new DeadlineHeap(this.records);
  private readonly urgent = new DeadlineHeap(this.records);
  private readonly ordinary = new DeadlineHeap(this.records);

  constructor(private readonly isUrgent: (name: string) => boolean) {}

  get hasUnstarted(): boolean {
    return this.unstarted.first !== undefined;
  }

  /** When the earliest started deadline passes. Infinity if no deadline has started. */
  get firstAt(): number {
    return this.atOf(this.first);
  }

  /** The name of the earliest deadline that has passed; with `isUrgentFirst`, an urgent deadline comes before the others. */
  firstPassed(now: number, isUrgentFirst: boolean): string | undefined {
    const urgent = this.urgent.first;
    const next = isUrgentFirst && this.atOf(urgent) <= now ? urgent : this.first;
    return next === undefined || this.atOf(next) > now ? undefined : this.records.nameOf(next);
  }

  get(name: string): Deadline | undefined {
    const address = this.index.get(encodeName(name));
    if (address === undefined) return undefined;
    return { name, afterMs: this.records.get(address, field.afterMs), at: this.atOf(address) };
  }

  set({ name, afterMs, at }: Deadline): void {
    const { records } = this;
    this.delete(name);
    const bytes = encodeName(name);
    const address = records.add(bytes);
    records.set(address, field.at, at);
    records.set(address, field.afterMs, afterMs);
    records.set(address, field.isUrgent, Number(this.isUrgent(name)));
    this.index.add(bytes, address);
    this.heapOf(address).add(address);
    if (at === Infinity) this.shortestUnstartedMs = Math.min(this.shortestUnstartedMs, afterMs);
    this.size++;
    this.nameLength += name.length;
  }

  delete(name: string): boolean {
    const bytes = encodeName(name);
    const address = this.index.get(bytes);
    if (address === undefined) return false;
    this.index.remove(bytes, address);
    this.heapOf(address).remove(address);
    this.records.remove(address);
    this.records.compact((from, to) => this.moved(from, to));
    this.size--;
    this.nameLength -= name.length;
    return true;
  }

  /** Lets the unstarted deadlines count from this cluster time. */
  start(now: number): void {
    const { records } = this;
    this.shortestUnstartedMs = Infinity;
    for (const address of this.unstarted.addresses.splice(0)) {
      // One more, because cluster time is rounded down.
      records.set(address, field.at, now + records.get(address, field.afterMs) + 1);
      this.heapOf(address).add(address);
    }
  }

  /** Copies only the addresses. The records are read when the caller iterates. */
  all(): SavedDeadlines {
    const records = this.records.view();
    const addresses = this.urgent.addresses.concat(
      this.ordinary.addresses,
      this.unstarted.addresses,
    );
    const started = addresses.length - this.unstarted.addresses.length;
    return {
      length: addresses.length,
      *[Symbol.iterator]() {
        for (const [i, address] of addresses.entries()) {
          // An unstarted deadline may have been started since the copy.
          const at = i < started ? records.get(address, field.at) : Infinity;
          yield { name: records.nameOf(address), afterMs: records.get(address, field.afterMs), at };
        }
      },
    };
  }

  private get first(): Address | undefined {
    const { records, urgent, ordinary } = this;
    return isBefore(records, urgent.first, ordinary.first) ? urgent.first : ordinary.first;
  }

  private moved(from: Address, to: Address): void {
    const bytes = this.records.nameBytesOf(to);
    this.index.remove(bytes, from);
    this.index.add(bytes, to);
    this.heapOf(to).moved(to);
  }

  private atOf(address: Address | undefined): number {
    return address === undefined ? Infinity : this.records.get(address, field.at);
  }

  private heapOf(address: Address): DeadlineHeap {
    if (this.atOf(address) === Infinity) return this.unstarted;
    return this.records.get(address, field.isUrgent) === 1 ? this.urgent : this.ordinary;
  }
}

/** A binary heap of deadlines, the earliest first. Any of them can be removed in logarithmic time. */
class DeadlineHeap {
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
    // The last deadline usually belongs near the bottom. Searching from there halves the comparisons.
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

  /** Moves the earlier child up into the gap, until the gap has no children. Returns where the gap is then. */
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
 * deadlines need no order. A missing deadline comes last.
 */
function isBefore(
  records: DeadlineRecords,
  one: Address | undefined,
  other: Address | undefined,
): boolean {
  if (one === undefined || other === undefined) return one !== undefined;
  const at = records.get(one, field.at);
  const otherAt = records.get(other, field.at);
  return at === otherAt && at !== Infinity ? records.hasLowerName(one, other) : at < otherAt;
}

/** Finds the record of a name. The maps lead from a hash to a chain of records, and hold only small integers. */
export class NameIndex {
  private readonly maps = Array.from<Map<number, Address> | undefined>({ length: mapCount });

  constructor(
    private readonly records: DeadlineRecords,
    private readonly hash = hashOf,
  ) {}

  get(name: NameBytes): Address | undefined {
    const hash = this.hash(name);
    let address = this.mapOf(hash).get(hash) ?? none;
    while (address !== none && this.records.nameBytesOf(address) !== name) {
      address = this.nextOf(address);
    }
    return address === none ? undefined : address;
  }

  add(name: NameBytes, address: Address): void {
    const hash = this.hash(name);
    const map = this.mapOf(hash);
    this.records.set(address, field.next, map.get(hash) ?? none);
    map.set(hash, address);
  }

  remove(name: NameBytes, address: Address): void {
    const hash = this.hash(name);
    const map = this.mapOf(hash);
    const next = this.nextOf(address);
    let previous = map.get(hash) ?? none;
    if (previous !== address) {
      while (this.nextOf(previous) !== address) previous = this.nextOf(previous);
      this.records.set(previous, field.next, next);
    } else if (next === none) map.delete(hash);
    else map.set(hash, next);
  }

  private nextOf(address: Address): Address {
    return this.records.get(address, field.next);
  }

  private mapOf(hash: number): Map<number, Address> {
    return (this.maps[hash % mapCount] ??= new Map<number, Address>());
  }
}
