/** Counts the handlers that run. A handler that ignores its signal outlasts its worker, and keeps its slot. */
export class Slots {
  /** The present worker sets this. */
  onFree: () => void = () => undefined;

  constructor(public free: number) {}

  async use<T>(task: () => Promise<T>): Promise<T> {
    this.free--;
    try {
      return await task();
    } finally {
      this.free++;
      this.onFree();
    }
  }
}
