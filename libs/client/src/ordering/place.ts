import { Call } from '../routing/call.js';

/**
 * The place in the order for a call that no batch carries. Its result resolves when the earlier
 * calls have ended. The place of a write then holds up the later calls until `leave`.
 */
export class Place extends Call<void> {
  isLeft = false;
  onLeave: (() => void) | undefined;
  readonly #leaving: PromiseWithResolvers<void> = Promise.withResolvers();

  get left(): Promise<void> {
    return this.#leaving.promise;
  }

  /** Also ends a wait for the earlier calls. It may be called several times. */
  leave(): void {
    if (this.isLeft) return;
    this.isLeft = true;
    this.resolve();
    this.#leaving.resolve();
    this.onLeave?.();
  }
}
