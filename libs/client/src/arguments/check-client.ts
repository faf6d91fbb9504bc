import { awaitAdvice } from '../failures/advice.js';
import { isObject, reject } from './check-options.js';

/**
 * Checks the first argument of an add-on. It does not use `instanceof`, because a program may load
 * two copies of the package.
 * @throws QuorateError `invalid-argument`
 */
export function checkClient(call: string, db: unknown): void {
  if (isObject(db) && 'txn' in db) return;
  reject(
    `The first argument of ${call} must be a client: the result of connect, or the db of an embedded node.${awaitAdvice(db)}`,
  );
}
