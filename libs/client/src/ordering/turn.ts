import type { KeyCall } from '../keys/key-call.js';

/**
 * Consecutive calls on one key that need no order among themselves: one call that writes the key,
 * or any number that only read or test it. The groups of a key form a queue.
 */
export interface Group {
  readonly key: string;
  readonly isShared: boolean;
  /** The number of its turns that are not over. */
  size: number;
  /** The turn that has joined last, so that a transaction joins once however often it has the key. */
  newest: Turn;
  /** Its turns, while the group before it is not over. null from then on. */
  waiting: Turn[] | null;
  next: Group | null;
}

/**
 * The place of a call among the calls on its keys. A turn is over when its call has ended and all
 * earlier turns are over. So a call that ends while it waits lets no later call pass an earlier one.
 */
export class Turn {
  readonly groups: Group[] = [];
  /** The number of its groups that wait. */
  waitsFor = 0;
  /** Whether the call was sent in the batch of the calls that it waits for. */
  isFollower = false;
  isOver = false;

  constructor(readonly call: KeyCall) {}
}
