import type { Written } from '@quorate/contract';
import { integer } from '../../text/notation.js';
import { count } from '../../text/phrases.js';

/** Writing and reading one key. The first page needs these words, too. */
export const writeWords = {
  progress: 'Progress of this write',
  requested: 'requested',
  toAccept: 'not in the log yet',
  accepted: ({ index, term }: Written) => `accepted at ${integer(index)}, term ${term}`,
  toCommit: 'not committed yet',
  committed: 'committed',
  applied: (some: number, all: number) => `applied on ${some} of ${all}`,
  set: (key: string) => `Write ${key}`,
  remove: (key: string) => `Delete ${key}`,
  conflict: 'The key changed in the meantime. Nothing was written.',
  undo: 'Undo',
  undoName: (key: string) => `Undo the change of ${key}`,
  curl: 'Copy as curl',

  form: 'Write a key',
  key: 'Key',
  value: 'Value',
  write: 'Write',
  read: 'Read',
  node: 'Send to',
  noNode: 'none answers',
  leader: 'leader',
  consistency: 'Consistency',
  levels: {
    linearizable: 'linearizable: always current',
    lease: 'lease: current, faster',
    bounded: 'bounded: at most 1 s old',
    local: 'local: may be stale',
  },
  noQuorum: 'The quorum is lost: nothing can be written. Local reads still work.',
  noLeader: 'There is no leader: nothing can be written.',
  pending: 'Sent, no answer yet…',
  noSuchKey: 'There is no such key.',
  noText: (bytes: number) => `${count(bytes, 'byte')}, not text`,
  writtenBy: (index: number) => `Written by entry ${integer(index)}.`,
};
