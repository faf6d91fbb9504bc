import { hashOf, type NameBytes } from './deadline-name.js';
import { type Address, type DeadlineRecords, field, none } from './deadline-records.js';

/** A `Map` rehashes all its entries at once. With one map for a million names, that would delay heartbeats. */
const mapCount = 256;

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
