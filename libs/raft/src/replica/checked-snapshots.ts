import { isBytes, typeOf } from '../type-of.js';
import type { Restoration, StateMachine } from './state-machine.js';

/**
 * The chunks of a state machine. A store would save any other value as an empty or wrong chunk, and the log would then be compacted.
 * @throws TypeError
 */
export function* checkedChunks(
  chunks: unknown,
  method = 'stateMachine.snapshot',
): Generator<Uint8Array> {
  const chunksRule = `${method} must return an array or a generator of chunks, each a Uint8Array, such as [Buffer.from(text)]`;
  if (!isIterable(chunks) || ArrayBuffer.isView(chunks)) {
    const type = typeOf(chunks);
    const isAsync = type === 'Promise' || type === 'AsyncGenerator';
    const advice = isAsync ? ' It cannot be async.' : '';
    throw new TypeError(
      `${chunksRule}, but it returned one ${type}.${advice} No snapshot was saved.`,
    );
  }
  for (const chunk of chunks) {
    if (!isBytes(chunk)) {
      throw new TypeError(
        `${chunksRule}, but a chunk has the type ${typeOf(chunk)}. No snapshot was saved.`,
      );
    }
    yield chunk;
  }
}

/** The bytes that are equal on replicas with equal states. Empty for a machine without any. */
export function comparedChunks(machine: StateMachine<unknown>): Iterable<Uint8Array> {
  const { raftExtensions: extensions } = machine;
  if (extensions?.canonicalState !== undefined) {
    return checkedChunks(extensions.canonicalState(), 'raftExtensions.canonicalState');
  }
  return machine.snapshot === undefined ? [] : checkedChunks(machine.snapshot());
}

/** @throws TypeError */
export function checkedRestoration(restoration: Partial<Restoration> | undefined): Restoration {
  if (typeof restoration?.write === 'function' && typeof restoration.finish === 'function') {
    return restoration as Restoration;
  }
  throw new TypeError(
    'stateMachine.restore must return a restoration: an object with the methods write(chunk) and finish(). Those may be async, but restore itself may not, and it gets no arguments.',
  );
}

function isIterable(value: unknown): value is Iterable<unknown> {
  return typeof value === 'object' && value !== null && Symbol.iterator in value;
}
