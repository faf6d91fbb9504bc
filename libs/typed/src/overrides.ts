/**
 * A subclass can override an action, for example to check its arguments. The options of `with` must then pass through the
 * application's method to `super`. An asynchronous context carries them, because the method may await, and may need its own `this`.
 */
import { RaftError } from '@quorate/raft';
import { overrideContext as context, sha256 } from '@quorate/raft/typed-support';
import type { ActionOptions } from './action-options.js';
import { final } from './calls.js';

type Method = (...args: unknown[]) => unknown;

/** One call of an override. */
interface Running {
  readonly state: object;
  readonly action: string;
  readonly options: ActionOptions;
  /** How often it has called each action. */
  readonly calls: Map<string, number>;
  /** Timers that the override has started keep its context. */
  hasEnded: boolean;
}

/**
 * Wraps an override, so that `with` can see that it runs. Otherwise an override that uses `with` would call itself. The wrapper
 * is a proxy, so that a test's spy keeps its properties.
 */
export function followOverride(state: object, action: string): void {
  const isOwn = Object.hasOwn(state, action);
  const apply = (own: Method, _self: unknown, args: unknown[]) => {
    const override = isOwn
      ? own
      : (Reflect.get(Object.getPrototypeOf(state) as object, action) as Method);
    return runAs(state, action, optionsFor(state, action), () => override.apply(state, args));
  };
  Reflect.set(state, action, new Proxy(Reflect.get(state, action) as Method, { apply }));
}

/**
 * Calls the override of an action with these options, or `send` if that override is the caller.
 * @throws RaftError `invalid-argument` without an asynchronous context
 */
export function callOverride(
  state: object,
  action: string,
  options: ActionOptions,
  args: unknown[],
  send: () => unknown,
): unknown {
  if (context === null) {
    const message =
      `In a browser, with() cannot pass its options through the subclass's ${action}. ` +
      'Give that method another name. Nothing was changed.';
    throw new RaftError('invalid-argument', message, final);
  }
  if (runningAt(state)?.action === action) return send();
  return runAs(state, action, options, () =>
    (Reflect.get(state, action) as Method).apply(state, args),
  );
}

/** The options of the override that calls this action. Its first call of its own action gets the key, and each other call a derived key. */
export function optionsFor(state: object, action: string): ActionOptions {
  const running = runningAt(state);
  if (running?.options.key === undefined) return running?.options ?? {};
  const { options, calls } = running;
  const earlier = calls.get(action) ?? 0;
  calls.set(action, earlier + 1);
  if (running.action === action && earlier === 0) return options;
  const call = Buffer.from(`${earlier} ${action} ${options.key}`);
  return { ...options, key: sha256(call).toString('base64') };
}

/** Sends a call with `optionsFor`. After a retryable error, the override may repeat it, and then it needs the same key. */
export function sendWithOptions(
  state: object,
  action: string,
  send: (options: ActionOptions) => Promise<unknown>,
): Promise<unknown> {
  const calls = runningAt(state)?.calls;
  const earlier = calls?.get(action) ?? 0;
  const sent = send(optionsFor(state, action));
  if (calls === undefined) return sent;
  return sent.catch((error: unknown) => {
    const isLatest = calls.get(action) === earlier + 1;
    if (isLatest && error instanceof RaftError && error.retryable) calls.set(action, earlier);
    throw error;
  });
}

function runningAt(state: object): Running | undefined {
  const running = context?.getStore() as Running | undefined;
  return running?.state === state && !running.hasEnded ? running : undefined;
}

function runAs(state: object, action: string, options: ActionOptions, work: () => unknown) {
  const running = { state, action, options, calls: new Map<string, number>(), hasEnded: false };
  const result = context === null ? work() : context.run(running, work);
  const end = () => void (running.hasEnded = true);
  if (result instanceof Promise) return result.finally(end);
  end();
  return result;
}
