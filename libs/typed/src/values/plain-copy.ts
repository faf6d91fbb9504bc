import { copy } from '@quorate/raft/typed-support';

/**
 * A deep copy of a part of the state, made of plain objects, arrays, Maps and Sets. In an action or
 * a query, use this function instead of `structuredClone`, which throws when it gets the state.
 * @throws TypeError if the value holds something that cannot be stored
 */
export function plainCopy<T>(value: T): T {
  return copy(value, 'the value');
}
