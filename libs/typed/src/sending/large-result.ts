import { warnOnce } from '@quorate/raft/typed-support';
import type { EncodedResult } from '../calls.js';

const largeResultCharacters = 16 * 1024;

/** Call this if an action has changed the state, and returned an object of the state. */
export function warnOfLargeResult(action: string, answer: EncodedResult): void {
  if (String(answer).length <= largeResultCharacters) return;
  warnOnce(
    `The action ${action} returns a large part of the state, which each call copies into the log. Methods such as set, ` +
      'add and sort return their whole collection. Put the body of the action in braces, and return only what callers need.',
  );
}
