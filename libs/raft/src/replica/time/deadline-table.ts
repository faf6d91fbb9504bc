import { DeadlineHeap, isBefore } from './deadline-heap.js';
import { encodeName } from './deadline-name.js';
import { type Address, type Deadline, DeadlineRecords, field } from './deadline-records.js';
import { NameIndex } from './name-index.js';

/** All deadlines at one moment. Later changes do not alter them. */
export interface SavedDeadlines extends Iterable<Deadline> {
  readonly length: number;
}

/** Finds deadlines by name and by time. No change rebuilds anything large. */
export class DeadlineTable {
  size = 0;
  /** The length of all names together. */
  nameLength = 0;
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

  /** When the earliest started deadline passes. Infinity without one. */
  get firstAt(): number {
    return this.atOf(this.first);
  }

  /** The name of the earliest deadline that has passed; with `isUrgentFirst`, of the earliest urgent one if there is one. */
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
    for (const address of this.unstarted.addresses.splice(0)) {
      // One more, because cluster time is rounded down.
      records.set(address, field.at, now + records.get(address, field.afterMs) + 1);
      this.heapOf(address).add(address);
    }
  }

  /** Copies only the addresses. The records are read when the result is. */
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
          // The others may have been started since.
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
