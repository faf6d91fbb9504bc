import { integer } from '../../text/notation.js';
import { count } from '../../text/phrases.js';

const keys = (number: number) => count(number, 'key');

/** The Data page. */
export const dataWords = {
  /** Above the tree. */
  search: 'Search keys',
  node: 'Read from',
  newKey: 'New key',
  root: 'Prefix of your token',
  onlyOwn: {
    leases: 'Your token is limited, and sees only the leases of its name.',
    states: 'Your token is limited, and sees only the states within its prefixes.',
  },
  pastNote: 'Keys are shown as they are now: the history holds no values.',

  /** The tree. */
  tree: (node: string) => `Keys at ${node}`,
  noNode: 'No node answers.',
  draftKept: 'Your draft is kept.',
  reading: 'Reading…',
  full: (held: number) => `The first ${integer(held)} keys are shown. Search to find others.`,
  noKeys: 'No keys yet.',
  noKeysUnder: (prefix: string) => `No key begins with ${prefix}`,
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
  remove: 'Delete',
  removeName: (key: string) => `Delete ${key}`,
  changedMeanwhile: (index: number) => `Changed in the meantime, by entry ${integer(index)}.`,

  /** Editing. */
  editing: (key: string) => `Edit ${key}`,
  save: 'Save',
  saveAnyway: 'Save anyway',
  brokenJson: (problem: string) => `The value was JSON, and this text is not: ${problem}`,
  saving: 'Saving…',
  cancel: 'Cancel',
  conflictTheirs: (index: number) => `The current value was written by entry ${integer(index)}.`,
  conflictAgain:
    'If the key changes too often, you can overwrite any value. This cannot be undone.',
  conflictExists: 'The key exists already. Nothing was written.',
  conflictGone: 'The key has expired or was deleted. Nothing was written.',
  againWithTtl: (time: string) => `If you create it again, it expires in ${time}.`,
  againWithLease: (id: number) =>
    `It can be created again with lease ${id}, unless that has ended.`,
  createAgain: 'Create it again',
  diff: 'Current value and yours',
  lineTheirs: 'current',
  lineYours: 'yours',
  folded: (lines: number) => count(lines, 'unchanged line'),
  noDiff: 'The two values cannot be compared line by line.',
  overwrite: 'Overwrite',
  overwriteAny: 'Overwrite any value',
  takeTheirs: 'Discard mine',
  editAgain: 'Edit again',

  /** A group, or all keys. */
  keyCount: (number: number) => keys(number),
  largestFolders: 'Largest folders',
  otherKeys: 'Other keys',
  largestKeys: 'Largest keys',
  quotaTitle: (used: string) => `The ${used} in the quota`,
  quotaParts: {
    keys: 'Keys',
    leases: 'Leases',
    locks: 'Locks',
    states: 'States',
    results: 'Kept results',
  },
  removeTitle: (prefix: string) =>
    prefix === '' ? 'Delete all keys' : `Delete all keys in ${prefix}`,
  removeCount: (number: number) =>
    number === 0
      ? 'There are no such keys.'
      : `${keys(number)} will be deleted on every node. This cannot be undone:`,
  andMore: (number: number) => `and ${integer(number)} more`,
  removeChanged:
    'These keys have changed, so nothing was deleted. If you confirm again, keys that are added until then are deleted, too.',
  typeCount: (number: number) => `Type ${number} to confirm`,
  removeAll: (number: number) => `Delete ${keys(number)}`,
  removed: (removed: number) => `${keys(removed)} deleted.`,

  /** Writes and expiry. */
  writes: 'Your writes',
  removeConfirm: (key: string) => `Confirm delete ${key}`,
  removeImpact: 'Deletes the key on every node. You can undo it until someone writes the key.',
  removedMeanwhile: 'Deleted or expired in the meantime.',
  expires: 'Expires',
  expiry: { keep: 'as before', never: 'never', after: 'after…' },
  ttl: 'Time to live',
  unit: 'Unit',
  units: { seconds: 'seconds', minutes: 'minutes', hours: 'hours', days: 'days' },
  within: (time: string) => `in ${time}`,
  due: 'now',
  timeUnknown: 'at an unknown time',

  /** The whole store. */
  tabs: { keys: 'Keys', leases: 'Leases', locks: 'Locks', states: 'States' },
  groupHint: 'Sizes as the quota counts them: value, name, expiry and 48 bytes for each key.',
  stored: (used: string) => `${used} stored`,
  quota: (used: string, limit: string, percent: number) =>
    `Quota: ${used} of ${limit} (${percent} %)`,
  quotaHint: 'A full store refuses writes that add data.',

  /** Leases and locks. */
  olderNode: 'This node has no leases or locks. Upgrade it, or read from another node.',
  previous: 'Previous',
  next: 'Next',
  leaseColumns: ['Lease', 'Keys and locks', 'Expires'],
  /** The name of the token that has asked for a lease. */
  owner: (name: string) => `owned by ${name}`,
  noContents: 'unknown: the node is older',
  lockUse: (isHeld: boolean, holder: string) =>
    `lock, ${isHeld ? 'held' : 'awaited'}${holder && ` by ${holder}`}`,
  lease: (id: number) => `Lease ${id}`,
  noLeases: 'No client has a lease.',
  leasesHint:
    'A client renews its lease while it runs. When the lease ends, its keys are deleted and its locks are released. Select a lease to see all, or to revoke it.',
  leaseEnded: 'This lease has ended, or has never existed.',
  withoutRenewal: 'Unless it is renewed, it expires',
  leaseLocks: 'Locks that it holds or waits for',
  revoke: 'Revoke',
  revokeName: (id: number) => `Revoke lease ${id}`,
  revokeImpact: (bound: number, locks: number) =>
    `Deletes ${keys(bound)} and gives up ${count(locks, 'lock')}. This cannot be undone.`,
  lockPrefix: 'Name begins with',
  lockColumns: ['Lock', 'Holder', 'Fencing token', 'Waiters', 'Action'],
  noLocks: 'No lock is held. A lock appears here while a client holds it.',
  noSuchLocks: 'No such lock is held.',
  release: 'Release',
  releaseName: (name: string) => `Release ${name}`,
  releaseImpact: (lease: number, token: number, waiters: number) =>
    `Takes the lock from lease ${lease}${waiters > 0 ? ' and gives it to the first waiter' : ''}. The holder may still be working: only writes that are fenced with its token ${token} are refused.`,
  releasedAlready: (name: string) => `That holder no longer had ${name}. Nothing was changed.`,

  /** Named states. */
  stateTree: (node: string) => `States at ${node}`,
  noStates: 'No states. The state of an application appears here with its first action.',
  statesHint:
    'Only the actions of the application change a state. Select a value to see more of it.',
  page: (from: number, to: number, all: number) =>
    `${integer(from)}–${integer(to)} of ${integer(all)}`,
  valueGone: 'This value no longer exists.',

  /** Import, export and backup. */
  transfers: { import: 'Import…', export: 'Export…', backup: 'Backup…' },
  job: { running: 'Working…', done: 'Done.', stopped: 'Stopped.', failed: 'Failed.' },
  lastRequest: 'The request that failed:',
  ok: 'OK',
  importTitle: 'Import keys',
  importFile: 'A file from quorate export, etcdctl get -w json or consul kv export',
  importImpact: 'Keys with the same names are overwritten. This cannot be undone.',
  importTooLarge: (limit: string) =>
    `The file has more than ${limit}. Use the command quorate import.`,
  importCount: (number: number) => `Import ${keys(number)}`,
  imported: (some: number, all: number) => `${integer(some)} of ${keys(all)} imported.`,
  exportTitle: 'Export keys',
  exportHint:
    'Keys, values and times to expiry as JSON Lines, for an import. Writes during the export may be included in part.',
  exportPrefix: 'Keys that begin with',
  backupTitle: 'Download a backup',
  backupHint:
    'The whole store at one log index. Check the file with quorate verify; quorate restore makes a cluster from it.',
  localCopy: (node: string) => `This is the local copy of ${node}. It may lack the latest writes.`,
  download: 'Download',
  received: (amount: string) => `${amount} received.`,
  notSaved: 'No file was saved.',
};
