/** Runs work in the background, one run at a time, and ignores its errors. All requests that arrive during a run share the next run. */
export class BackgroundTask {
  /** Resolves when the requested runs have ended. It never rejects. */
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
