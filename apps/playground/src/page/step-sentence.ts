import type { NodeChange } from '../protocol.js';

const roles = {
  follower: 'a follower',
  'pre-candidate': 'a pre-candidate',
  candidate: 'a candidate',
  leader: 'the leader',
};

const messages = {
  'pre-vote-request': 'RequestVote (pre-vote)',
  'pre-vote-response': 'a RequestVote (pre-vote) reply',
  'vote-request': 'RequestVote',
  'vote-response': 'a RequestVote reply',
  'append-request': 'AppendEntries',
  'append-response': 'an AppendEntries reply',
  heartbeat: 'a heartbeat',
  'heartbeat-response': 'a heartbeat response',
  'snapshot-request': 'InstallSnapshot',
  'snapshot-response': 'an InstallSnapshot reply',
  'timeout-now': 'TimeoutNow',
  'propose-request': 'a forwarded write',
  'propose-response': 'a write response',
  'read-request': 'a read request',
  'read-response': 'a read response',
  'membership-request': 'a membership change',
  'membership-response': 'a membership response',
};

const list = (parts: Iterable<string>) => new Intl.ListFormat('en-GB').format(parts);

/** What a step has done, in one sentence for each node. */
export function stepSentence(changes: readonly NodeChange[]): string {
  if (changes.length === 0) return 'Only time passes.';
  const nodes = new Set(changes.map(({ node }) => node));
  return Array.from(nodes, (node) => {
    const own = changes.filter((change) => change.node === node);
    const phrases = new Set(own.map((change) => phrase(change, own)));
    return `${node} ${list(phrases)}.`;
  }).join(' ');
}

function phrase(change: NodeChange, all: readonly NodeChange[]): string {
  switch (change.type) {
    case 'started':
      return 'starts';
    case 'stopped':
      return 'stops';
    case 'role':
      return `becomes ${roles[change.role]} in term ${change.term}`;
    case 'appended':
      return `appends up to entry ${change.index}`;
    case 'stored':
      return `has its log on disk up to entry ${change.index}`;
    case 'committed':
      return `commits up to entry ${change.index}`;
    case 'received':
    case 'sent': {
      const { type, message } = change;
      const peers = all.flatMap((one) =>
        one.type === type && one.message === message ? [one.peer] : [],
      );
      return type === 'sent'
        ? `sends ${messages[message]} to ${list(peers)}`
        : `receives ${messages[message]} from ${list(peers)}`;
    }
  }
}
