// An answer to a request is not a message of the topic. It is stored under the id of the server that asked, which alone watches
// that prefix, and which removes each key when it has read it.

import { keysOf } from '@quorate/topic/internals';
import type { Part } from '../messages.js';

/** The value of one key, in JSON. The joined parts hold one or more envelopes, each on its own line. */
export interface StoredAnswers {
  /** The id of the server that answers. */
  readonly from: string;
  /** Rises with each key that this server writes, so a key that was written twice is read once. */
  readonly number: number;
  readonly part: Part;
}

export function answersPrefix(topicName: string, askerId: string): string {
  return `${keysOf(topicName).prefix}answers/${askerId}/`;
}

/** The keys of one sender sort by their numbers. */
export function keyOf(prefix: string, { from, number }: StoredAnswers): string {
  return `${prefix}${from}/${String(number).padStart(12, '0')}`;
}
