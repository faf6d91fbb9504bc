import { nodeProcess } from '../runtime.js';

// Other runtimes may have only a part of this module.
const diagnostics: Partial<typeof import('node:diagnostics_channel')> | undefined =
  nodeProcess()?.getBuiltinModule?.('diagnostics_channel');
const channel = diagnostics?.tracingChannel?.('quorate:call');

/** Publishes a call until its result settles. Subscribers never get that result, because it can contain values. */
export function traced<T>(
  result: Promise<T>,
  operation: { type: string; key?: string },
  prefix: string,
): Promise<T> {
  if (channel?.hasSubscribers !== true) return result;
  const { type, key } = operation;
  const message = { operation: type, ...(key !== undefined && { key: prefix + key }) };
  return channel.tracePromise(() => result.then(() => undefined), message).then(() => result);
}
