import assert from 'node:assert/strict';
import type { StorageErrorCode } from '../errors.js';

/**
 * One test of an interface, for any implementation. A suite is a list of these cases. Pass each one to your test
 * runner. `run` rejects when the implementation does not behave as `name` says.
 */
export interface SuiteCase<Subject> {
  /** The expected behaviour. */
  readonly name: string;
  /** Rejects if the subject behaves otherwise. */
  run(subject: Subject): Promise<void>;
}

/** A restored or recovered cluster continues at indexes above 32 bits. */
export const highIndex = 2 ** 45;
export const everyByte = Uint8Array.from({ length: 256 }, (_, byte) => byte);

export function rejects(
  promise: Promise<unknown>,
  code: StorageErrorCode,
  message = /./,
): Promise<void> {
  return assert.rejects(promise, { name: 'StorageError', code, message });
}
