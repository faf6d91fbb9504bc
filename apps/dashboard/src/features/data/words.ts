import type { Comparison } from './logic/copies.js';
import { integer } from '../../i18n/notation.js';
import { count } from '../../i18n/phrases.js';

const keys = (number: number) => count(number, 'key');
const comparisons: Readonly<Record<Comparison, string>> = {
  same: 'the same',
  older: 'an older value',
  newer: 'a newer value',
  missing: 'missing',
  extra: 'only here',
  'other-value': 'another value at the same index',
};

/** The Data page. */
export const data = {
  /** Above the tree. */
  search: 'Search keys',
  searchHint: 'text in the name',
  node: 'Read from',
  level: 'Consistency',
  leads: (id: string) => `${id} (leader)`,
  newKey: 'New key',
  newKeyHere: 'New key here',
  refresh: 'Refresh',
  pastNote: 'Keys are shown as they are now: the history holds no values.',
  outdated: 'Many keys changed. Refresh to see them.',

  /** The tree. */
  tree: (node: string) => `Keys at ${node}`,
  nobody: 'No node is up.',
  more: 'More…',
  reading: 'Reading…',
  full: (held: number) => `The first ${integer(held)} keys are shown. Search to find others.`,
  noKeys: 'No keys yet.',
  noKeysHere: 'No keys here any more.',
  firstKey: 'Write the first key',
  tryAgain: 'Try again',
  readLocally: (node: string) => `Read the local copy of ${node}`,
  found: (number: number) => `${keys(number)} found`,
  searching: (reached: string | null) =>
    reached === null ? 'Searching…' : `Searching, at ${reached}…`,
  searchPaused: (number: number) => `${keys(number)} found so far`,
  nothingFound: (text: string) => `No key has “${text}” in its name.`,
  goOn: 'Continue',
  stop: 'Stop',
  bytes: (number: number) => count(number, 'byte'),
  index: (number: number) => `index ${integer(number)}`,

  /** One key. */
  allKeys: 'All keys',
  noSuchKey: 'There is no such key.',
  makeIt: 'Create it',
  facts: {
    written: 'Written by entry',
    created: 'First written by',
    version: 'Version',
    size: 'Size',
    read: 'Read',
  },
  versionOf: (version: number) => (version === 1 ? '1, never changed' : integer(version)),
  readAt: (node: string, level: string, ms: number) => `${level} at ${node}, ${Math.round(ms)} ms`,
  views: { text: 'Text', json: 'JSON', hex: 'Hex' },
  viewsName: 'Show the value as',
  value: 'Value',
  emptyValue: 'The value is empty.',
  noText: 'These bytes are not UTF-8 text. Show them as hex.',
  noJson: (problem: string) => `This is not valid JSON: ${problem}`,
  cut: (shown: number, all: number) =>
    `The first ${integer(shown)} of ${count(all, 'character')} are shown.`,
  showAll: 'Show all',
  edit: 'Edit',
  editUnavailable: 'Binary values cannot be edited here.',
  copyKey: 'Copy the key',
  copyValue: 'Copy value',
  copyCurl: 'Copy as curl',
  remove: 'Delete',
  removeName: (key: string) => `Delete ${key}`,
  noLeaderWrites: 'There is no leader: nothing can be written.',
  changedMeanwhile: (index: number) => `Changed in the meantime, by entry ${integer(index)}.`,
  removedMeanwhile: (index: number) => `Deleted in the meantime, by entry ${integer(index)}.`,

  /** Editing. */
  editing: (key: string) => `Edit ${key}`,
  making: 'New key',
  keyName: 'Key',
  guarded: 'Only if it has not changed in the meantime',
  guardedNew: 'Only if the key does not exist yet',
  unguarded: 'Without this, the last write wins.',
  save: 'Save',
  saveAnyway: 'Save anyway',
  brokenJson: (problem: string) => `The value was JSON, and this text is not: ${problem}`,
  saving: 'Saving…',
  cancel: 'Cancel',
  conflict: 'The key changed in the meantime. Nothing was written.',
  conflictTheirs: (index: number) => `The current value was written by entry ${integer(index)}.`,
  conflictGone: 'The key was deleted.',
  diff: 'Current value and yours',
  lineTheirs: 'current',
  lineYours: 'yours',
  folded: (lines: number) => count(lines, 'unchanged line'),
  noDiff: 'The two values cannot be compared line by line.',
  overwrite: 'Overwrite',
  takeTheirs: 'Discard mine',
  editAgain: 'Edit again',

  /** A group, or all keys. */
  group: (prefix: string) => `Keys that begin with ${prefix}`,
  holds: (number: number) => keys(number),
  counting: 'Counting…',
  count: 'Count again',
  removeGroup: 'Delete all keys…',
  removeTitle: (prefix: string) =>
    prefix === '' ? 'Delete all keys' : `Delete all keys in ${prefix}`,
  removeCount: (number: number) =>
    number === 0
      ? 'There are no such keys.'
      : `${keys(number)} will be deleted on every node. This cannot be undone:`,
  andMore: (number: number) => `and ${integer(number)} more`,
  typeCount: (number: number) => `Type ${number} to confirm`,
  removeAll: (number: number) => `Delete ${keys(number)}`,
  removedSoFar: (removed: number, all: number) => `${integer(removed)} of ${keys(all)} deleted`,
  removalDone: (removed: number) => `${keys(removed)} deleted.`,
  removalStopped: (removed: number) => `Stopped: ${keys(removed)} deleted, the rest is kept.`,
  close: 'Close',

  /** The same key at every node. */
  copies: 'This key on every node',
  copiesHint: 'Reads the local copy of each node, which may be stale.',
  compare: 'Compare',
  copyColumns: {
    node: 'Node',
    index: 'Index',
    value: 'Value',
    comparison: (node: string) => `Compared with ${node}`,
  },
  comparisons,
  allSame: (number: number) =>
    number === 1
      ? 'One node answered.'
      : `${count(number, 'node')} answered: all copies are the same.`,
  notAsked: (number: number) => `${count(number, 'node does', 'nodes do')} not answer.`,
  someDiffer: (number: number) => `${count(number, 'copy differs', 'copies differ')}.`,

  /** What was written here. */
  writes: 'Your writes',
  wrote: (key: string) => `Set ${key}`,
  deleted: (key: string) => `Delete ${key}`,
  undone: (what: string) => `Undo: ${what}`,
  writing: 'sent, no answer yet…',
  done: (index: number, term: number) =>
    `committed and applied at index ${integer(index)}, term ${term}`,
  refused: 'refused: the key changed in the meantime, nothing was written',
};
