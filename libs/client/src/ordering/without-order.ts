import type { CallOptions } from '../options.js';

const mark = Symbol('without order');

/**
 * Options for a call that waits for no other call, and for which none waits. An add-on needs them
 * for its own lists, and if its concurrent transactions share a key but order themselves.
 */
export function withoutOrder<const Options extends object>(options: Options): Options {
  return { ...options, [mark]: true };
}

export function hasOrder(options: CallOptions): boolean {
  return !(mark in options);
}
