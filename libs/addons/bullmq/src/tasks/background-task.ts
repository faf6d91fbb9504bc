/** Work that no caller depends on. Requests that come during a run share the next run, which also makes up for a failed run. */
export class BackgroundTask {
  /** Never rejects. */
  done: Promise<unknown> = Promise.resolve();
  #isRequested = false;

  constructor(private readonly work: () => Promise<unknown>) {}

  /** Resolves after a run that has begun after this call. */
  request(): Promise<unknown> {
    if (this.#isRequested) return this.done;
    this.#isRequested = true;
    this.done = this.done.then(() => {
      this.#isRequested = false;
      return this.work().catch(() => null);
    });
    return this.done;
  }
}
