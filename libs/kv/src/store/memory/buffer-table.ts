/** The number of a buffer times `SLAB_BYTES`, plus an offset in that buffer. */
export type Address = number;

export const SLAB_BYTES = 0x10000;

export const offsetOf = (address: Address): number => address & (SLAB_BYTES - 1);
const numberOf = (address: Address): number => Math.floor(address / SLAB_BYTES);

/** Finds the buffer of an address. */
export class BufferView {
  constructor(
    protected buffers: (Buffer | undefined)[],
    private readonly onClose?: () => void,
  ) {}

  at(address: Address): Buffer {
    const buffer = this.buffers[numberOf(address)];
    if (buffer === undefined) throw new RangeError(`no buffer has the address ${address}`);
    return buffer;
  }

  close(): void {
    this.buffers = [];
    this.onClose?.();
  }
}

/** A reader that stops halfway need not close its view. That only delays the reuse of memory. */
const collectedViews = new FinalizationRegistry<{ count: number }>((views) => views.count--);

/** Gives each buffer of the store an address. */
export class BufferTable extends BufferView {
  readonly #freeNumbers: number[] = [];
  readonly #views = { count: 0 };
  #isShared = false;
  #bytes = 0;

  constructor() {
    super([]);
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Whether a view may still be read. Until then, bytes that were written once must not change. */
  get hasViews(): boolean {
    return this.#views.count > 0;
  }

  /** The view keeps the present buffers, also those that are removed later. */
  view(): BufferView {
    const view = new BufferView(this.buffers, () => {
      if (collectedViews.unregister(view)) this.#views.count--;
    });
    this.#isShared = true;
    this.#views.count++;
    collectedViews.register(view, this.#views, view);
    return view;
  }

  /** Returns the address of the new buffer's first byte. */
  add(bytes: number): Address {
    const number = this.#freeNumbers.pop() ?? this.buffers.length;
    this.#set(number, Buffer.alloc(bytes));
    this.#bytes += bytes;
    return number * SLAB_BYTES;
  }

  remove(address: Address): void {
    this.#bytes -= this.at(address).length;
    this.#set(numberOf(address), undefined);
    this.#freeNumbers.push(numberOf(address));
  }

  #set(number: number, buffer: Buffer | undefined): void {
    if (this.#isShared) this.buffers = [...this.buffers];
    this.#isShared = false;
    this.buffers[number] = buffer;
  }
}
