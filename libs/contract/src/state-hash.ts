import { z } from 'zod';
import { parameters, wholeNumber } from './parameters.js';

export const HashQuery = parameters({
  index: wholeNumber(1).describe('The log index after which the state is hashed.'),
});
export type HashQuery = z.infer<typeof HashQuery>;

export const StateHash = z.object({
  /** The node that has responded. */
  id: z.string(),
  /** The id of its volume. */
  incarnation: z.string(),
  /** The SHA-256 hash of the state at the index, in hex. null if `miss` is set. */
  hash: z.string().nullable(),
  /**
   * Why there is no hash. `passed`: the node had applied a later entry. `behind`: it did not reach
   * the index in time. `busy`: its state was in use for a snapshot or another hash.
   */
  miss: z.enum(['passed', 'behind', 'busy']).nullable(),
});
export type StateHash = z.infer<typeof StateHash>;

/** How long a node waits for the index of a hash. */
export const hashWaitMs = 3000;
