import { common, type Rule } from './exercise.js';

const { currentTerm, votedFor, log, commitIndex } = common;

const request = {
  term: 'The leader’s term.',
  prevLogIndex: 'The index of the entry before the new ones.',
  prevLogTerm: 'The term of that entry.',
  entries: 'The new entries, each { index, term }. A heartbeat has none.',
  leaderCommit: 'The leader’s commitIndex.',
};

export const appendEntries: Rule = {
  id: 'appendEntries',
  title: 'Append entries',
  question:
    'A leader sends entries to this node, or none as a heartbeat. Requests may arrive late and out of order. Does the node accept this one, and what is its log afterwards?',
  lesson: 'the-consistency-check',
  parameters: { node: { currentTerm, log }, request },
  result: 'false to reject the request, or the whole new log, with its placeholder.',
  start: `function appendEntries(node, request) {
  const { prevLogIndex, prevLogTerm, entries } = request;
  if (request.term < node.currentTerm) return false;
  if (node.log[prevLogIndex]?.term !== prevLogTerm) return false;
  return [...node.log.slice(0, prevLogIndex + 1), ...entries];
}`,
  hints: [
    'An old request arrives after a newer one. What happens to the entries that the node has already acknowledged?',
    'Remove entries only at a conflict: the same index with another term. If the log has all entries of the request, keep it whole.',
  ],
  answer: `function appendEntries(node, request) {
  const { prevLogIndex, prevLogTerm, entries } = request;
  if (request.term < node.currentTerm) return false;
  if (node.log[prevLogIndex]?.term !== prevLogTerm) return false;
  const isKnown = ({ index, term }) => node.log[index]?.term === term;
  if (entries.every(isKnown)) return node.log;
  return [...node.log.slice(0, prevLogIndex + 1), ...entries];
}`,
  source: { file: 'follower.ts', name: 'handleAppendRequest' },
};

export const matchIndex: Rule = {
  id: 'matchIndex',
  title: 'Track a follower',
  question:
    'A follower replies to AppendEntries, perhaps late, twice or out of order. The leader’s commit rule relies on a matchIndex for each follower. What is this follower’s matchIndex now?',
  lesson: 'without-a-majority',
  parameters: {
    node: {
      currentTerm,
      log,
      nextIndex:
        'The next entry to send to this follower, already updated for this reply. The leader may send more before a reply arrives.',
      matchIndex:
        'The highest index that this follower is known to store. It is 0 after each election.',
    },
    request: { ...request, term: 'The leader’s term when it sent this request.' },
    reply: {
      term: 'The follower’s term.',
      success: 'true if the follower has accepted the request.',
    },
  },
  result: 'The follower’s new matchIndex.',
  start: `function matchIndex(node, request, reply) {
  if (!reply.success) return node.matchIndex;
  return node.log.at(-1).index;
}`,
  hints: [
    'Much can happen before a reply arrives: the leader appends entries, or even loses its leadership and wins again. What does the reply prove?',
    'A success confirms the log only up to the last entry of its *request*, or *prevLogIndex* for a heartbeat. Ignore a reply that is not of *currentTerm*.',
  ],
  answer: `function matchIndex(node, request, reply) {
  const isOld = reply.term < node.currentTerm;
  if (isOld || !reply.success) return node.matchIndex;
  const { prevLogIndex, entries } = request;
  const last = prevLogIndex + entries.length;
  return Math.max(node.matchIndex, last);
}`,
  source: { file: 'replication.ts', name: 'handleAppendResponse' },
};

export const leaderCommit: Rule = {
  id: 'leaderCommit',
  title: 'Commit as the leader',
  question:
    'The leader knows how far each log matches its own. A committed entry is applied and acknowledged to its client, so no later leader may lack it. Up to which index does the leader commit?',
  lesson: 'an-entry-of-an-old-term',
  parameters: {
    node: {
      currentTerm,
      commitIndex,
      log,
      matchIndex:
        'An array with a number for each node, the leader included: the highest index that it is known to store.',
    },
  },
  result: 'The new commitIndex.',
  start: `function leaderCommit(node) {
  const { commitIndex, log, matchIndex } = node;
  for (let n = log.length - 1; n > commitIndex; n--) {
    const copies = matchIndex.filter((match) => match >= n);
    if (copies.length > matchIndex.length / 2) return n;
  }
  return commitIndex;
}`,
  hints: [
    'A majority stores an entry of an old term. Can a node without that entry still win an election?',
    'Count copies only for entries of *currentTerm*. Older entries commit together with such an entry.',
  ],
  answer: `function leaderCommit(node) {
  const { commitIndex, log, matchIndex } = node;
  for (let n = log.length - 1; n > commitIndex; n--) {
    if (log[n].term !== node.currentTerm) continue;
    const copies = matchIndex.filter((match) => match >= n);
    if (copies.length > matchIndex.length / 2) return n;
  }
  return commitIndex;
}`,
  source: { file: 'replication.ts', name: 'advanceCommit' },
};

export const followerCommit: Rule = {
  id: 'followerCommit',
  title: 'Commit as a follower',
  question:
    'This node has accepted AppendEntries, and its log already has the new entries. The request also says how far the leader has committed. Up to which index does the node commit?',
  lesson: 'commit-a-write',
  parameters: { node: { commitIndex, log }, request },
  result: 'The new commitIndex.',
  start: `function followerCommit(node, request) {
  const { leaderCommit } = request;
  if (leaderCommit <= node.commitIndex) return node.commitIndex;
  return Math.min(leaderCommit, node.log.at(-1).index);
}`,
  hints: [
    'The log may end with entries of an earlier leader. Which part of it has this request compared with the leader’s log?',
    'The logs are known to match only up to the last entry of the request. For a heartbeat, that is *prevLogIndex*.',
  ],
  answer: `function followerCommit(node, request) {
  const { leaderCommit, prevLogIndex, entries } = request;
  const lastNew = prevLogIndex + entries.length;
  const known = Math.min(leaderCommit, lastNew);
  return Math.max(node.commitIndex, known);
}`,
  source: { file: 'follower.ts', name: 'handleAppendRequest' },
};

export const persist: Rule = {
  id: 'persist',
  title: 'Survive a crash',
  question:
    'A node can crash at any moment, and then it loses its memory. After a restart, it knows only what it has written to its disk. Which fields must it write?',
  lesson: 'elect-a-leader',
  parameters: { node: { currentTerm, votedFor, log, commitIndex } },
  result: 'An object with the fields that survive a restart. The others start as on a new node.',
  start: `function persist(node) {
  const { currentTerm, log } = node;
  return { currentTerm, log };
}`,
  hints: [
    'Which promises has the node made to others? It must keep them after a restart.',
    'A node that forgets *votedFor* can vote twice in one term. It can learn *commitIndex* again from the leader.',
  ],
  answer: `function persist(node) {
  const { currentTerm, votedFor, log } = node;
  return { currentTerm, votedFor, log };
}`,
  source: { file: 'raft-state.ts', name: 'takeEffects' },
};
