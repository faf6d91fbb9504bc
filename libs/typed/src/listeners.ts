import type { LogIndex } from '@quorate/raft';
import { messageOf, outsideOfOverrides, warn } from '@quorate/raft/typed-support';
import { type EncodedResult, argumentsOf, type Call, resultOf } from './calls.js';

export type Listener = (change: object) => unknown;

/** Calls listeners in log order, but outside of `apply`, and each with its own copies. So they cannot harm the state. */
export class Listeners {
  private readonly all = new Set<Listener>();

  get isEmpty(): boolean {
    return this.all.size === 0;
  }

  add(listener: Listener): () => void {
    this.all.add(listener);
    return () => this.all.delete(listener);
  }

  changed(call: Call, answer: EncodedResult, index: LogIndex): void {
    const [action] = call;
    this.report(() => ({
      action,
      args: argumentsOf(call),
      result: resultOf(action, answer),
      index,
    }));
  }

  replaced(): void {
    this.report(() => ({ action: null }));
  }

  private report(change: () => object): void {
    for (const listener of this.all) {
      Promise.resolve()
        .then(() => this.all.has(listener) && outsideOfOverrides(() => listener(change())))
        .catch((error: unknown) => warn(`A listener of onChange failed: ${messageOf(error)}`));
    }
  }
}
