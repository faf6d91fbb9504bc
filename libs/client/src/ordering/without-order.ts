import type { CallOptions } from '../options.js';

const mark = Symbol('without order');

/**
 * Options for a call that waits for no other call, and for which none waits. An add-on needs them
 * if its concurrent transactions share a key, and order themselves or need no order.
 */
export function withoutOrder<Options extends CallOptions>(options: Options): Options {
  return { ...options, [mark]: true };
}

export function hasOrder(options: CallOptions): boolean {
  return !(mark in options);
}
