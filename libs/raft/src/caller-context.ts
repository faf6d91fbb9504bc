import { asyncContext, captureContext, type CapturedContext } from './platform.js';

/**
 * The running override of an action, with its key and its fence: see overrides.ts in libs/typed.
 */
export const overrideContext = asyncContext<object | undefined>();

/** For code that the node calls. It can inherit the context of any call that has made the node work. */
export function outsideOfOverrides<T>(work: () => T): T {
  return overrideContext?.getStore() === undefined ? work() : overrideContext.run(undefined, work);
}

/** Runs a callback in its caller's asynchronous context. It would otherwise get that of the call that starts its batch. */
export function runInContext<T>(context: CapturedContext | null, work: () => T): T {
  return context ? context.runInAsyncScope(outsideOfOverrides<T>, undefined, work) : work();
}

/** Binds a callback to the current asynchronous context: see `runInContext`. */
export function inCallerContext<Args extends unknown[], T>(
  work: (...args: Args) => T,
): (...args: Args) => T {
  const context = captureContext();
  return (...args) => runInContext(context, () => work(...args));
}
