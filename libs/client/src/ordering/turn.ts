/**
 * Consecutive calls on one key that need no order among themselves: one call that writes the key,
 * or any number that only read or test it. The groups of a key form a queue.
 */
export interface Group<Call> {
  readonly key: string;
  readonly isShared: boolean;
  /** The number of its turns that are not over. */
  size: number;
  /**
   * The number of the turn that has joined last, so that a transaction joins only once. It is no
   * reference, because the discarded tables of a Map keep their groups alive for a long time.
   */
  newest: number;
  /** Its turns, while the group before it is not over. null from then on. */
  waiting: Turn<Call>[] | null;
  next: Group<Call> | null;
}

/**
 * The place of a call among the calls on its keys. A turn is over when its call has ended and all
 * earlier turns are over. So a call that ends while it waits lets no later call pass an earlier one.
 */
export class Turn<Call> {
  readonly groups: Group<Call>[] = [];
  /** The number of its groups that wait. */
  waitsFor = 0;
  /** Whether the call was sent in the batch of the calls that it waits for. */
  isFollower = false;
  isOver = false;
  /** Its position among the reads that have not joined their keys; -1 if it is none of them. */
  slot = -1;

  constructor(
    readonly call: Call,
    readonly isWrite: boolean,
  ) {}
}
