import { type Address, type BufferTable, offsetOf, SLAB_BYTES } from './buffer-table.js';

/** A longer record has a buffer of its own, which is never written again. */
export const MAX_SLOT_BYTES = 4096;
/** A share of the used slots of one size. With more free slots than this, records move so that a slab can be removed. */
const MAX_FREE_SHARE = 1 / 8;

/** Finds room for records. Records of about the same length share a buffer, called a slab. */
export class Allocator {
  readonly #bySlotBytes = new Map<number, Slots>();

  /** @param onMoved receives the new address of a record that `free` has moved. The old one is valid until it returns. */
  constructor(
    private readonly buffers: BufferTable,
    private readonly onMoved: (address: Address) => void,
  ) {}

  allocate(bytes: number): Address {
    return bytes > MAX_SLOT_BYTES ? this.buffers.add(bytes) : this.#slotsFor(bytes).take();
  }

  /** @param bytes as passed to `allocate` */
  free(address: Address, bytes: number): void {
    if (bytes > MAX_SLOT_BYTES) this.buffers.remove(address);
    else this.#slotsFor(bytes).free(address);
  }

  #slotsFor(bytes: number): Slots {
    // Rounding up wastes less than 8 bytes or a 32nd of the record.
    const step = Math.max(8, (1 << (31 - Math.clz32(bytes))) >> 5);
    const slotBytes = Math.ceil(bytes / step) * step;
    let slots = this.#bySlotBytes.get(slotBytes);
    if (slots === undefined) {
      slots = new Slots(slotBytes, this.buffers, this.onMoved);
      this.#bySlotBytes.set(slotBytes, slots);
    }
    return slots;
  }
}

interface Slab {
  readonly start: Address;
  /** The slots from this offset on have never been used. */
  end: number;
  readonly freeOffsets: number[];
}

/** The slabs whose slots have one size. */
class Slots {
  readonly #perSlab: number;
  readonly #byStart = new Map<Address, Slab>();
  readonly #withFreeSlots: Slab[] = [];
  #newest: Slab | undefined;
  #used = 0;
  #free = 0;

  constructor(
    private readonly slotBytes: number,
    private readonly buffers: BufferTable,
    private readonly onMoved: (address: Address) => void,
  ) {
    this.#perSlab = Math.floor(SLAB_BYTES / slotBytes);
  }

  take(): Address {
    this.#used++;
    const slab = this.buffers.hasViews ? undefined : this.#withFreeSlots.at(-1);
    const offset = slab?.freeOffsets.pop();
    if (slab === undefined || offset === undefined) return this.#takeNew();
    if (slab.freeOffsets.length === 0) this.#withFreeSlots.pop();
    this.#free--;
    return slab.start + offset;
  }

  free(address: Address): void {
    const slab = this.#byStart.get(address - offsetOf(address));
    if (slab === undefined) throw new RangeError(`no slab has the address ${address}`);
    if (slab.freeOffsets.push(offsetOf(address)) === 1) this.#withFreeSlots.push(slab);
    this.#used--;
    this.#free++;
    if (this.#free > this.#perSlab + this.#used * MAX_FREE_SHARE) this.#removeEmptiest();
  }

  #takeNew(): Address {
    const slabBytes = this.#perSlab * this.slotBytes;
    if (this.#newest === undefined || this.#newest.end === slabBytes) {
      this.#newest = { start: this.buffers.add(slabBytes), end: 0, freeOffsets: [] };
      this.#byStart.set(this.#newest.start, this.#newest);
    }
    const address = this.#newest.start + this.#newest.end;
    this.#newest.end += this.slotBytes;
    return address;
  }

  #removeEmptiest(): void {
    const slab = this.#withFreeSlots.reduce((a, b) =>
      b.freeOffsets.length > a.freeOffsets.length ? b : a,
    );
    this.#withFreeSlots.splice(this.#withFreeSlots.indexOf(slab), 1);
    this.#byStart.delete(slab.start);
    this.#free -= slab.freeOffsets.length;
    if (slab === this.#newest) this.#newest = undefined;

    const free = new Set(slab.freeOffsets);
    const source = this.buffers.at(slab.start);
    for (let offset = 0; offset < slab.end; offset += this.slotBytes) {
      if (free.has(offset)) continue;
      const target = this.take();
      this.#used--;
      source.copy(this.buffers.at(target), offsetOf(target), offset, offset + this.slotBytes);
      this.onMoved(target);
    }
    this.buffers.remove(slab.start);
  }
}
