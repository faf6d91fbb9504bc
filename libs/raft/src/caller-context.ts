import { asyncContext, captureContext } from './platform.js';

/** The running override of an action, with its key and its fence: see typed/overrides.ts. */
export const overrideContext = asyncContext<object | undefined>();

/** For code that the node calls. It can inherit the context of any call that has made the node work. */
export function outsideOfOverrides<T>(work: () => T): T {
  return overrideContext?.getStore() === undefined ? work() : overrideContext.run(undefined, work);
}

/** Binds a callback to the current asynchronous context. It would otherwise get that of the call that starts its batch. */
export function inCallerContext<Args extends unknown[], T>(callback: (...args: Args) => T) {
  const context = captureContext();
  if (context === null) return callback;
  return (...args: Args): T =>
    context.runInAsyncScope(outsideOfOverrides<T>, undefined, () => callback(...args));
}
