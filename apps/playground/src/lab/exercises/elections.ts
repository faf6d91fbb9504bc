import { common, type Rule } from './exercise.js';

const { currentTerm, votedFor, log } = common;

export const grantVote: Rule = {
  id: 'grantVote',
  title: 'Grant a vote',
  question:
    'A candidate asks this node for its vote. If the request had a higher term, the node has already adopted that term. Does it vote for the candidate?',
  lesson: 'why-nothing-is-lost',
  parameters: {
    node: { currentTerm, votedFor, log },
    request: {
      term: 'The candidate’s term.',
      candidateId: 'The candidate, such as "n2".',
      lastLogIndex: 'The index of the candidate’s last entry.',
      lastLogTerm: 'The term of that entry.',
    },
  },
  result: 'true to grant the vote, or false.',
  start: `function grantVote(node, request) {
  if (request.term < node.currentTerm) return false;
  const isFree = node.votedFor === null ||
    node.votedFor === request.candidateId;
  const last = node.log.at(-1);
  return isFree && request.lastLogIndex >= last.index;
}`,
  hints: [
    'The winner must have every committed entry. Can a long log lack one?',
    'Compare the terms of the last entries first. The length counts only if these terms are equal.',
  ],
  answer: `function grantVote(node, request) {
  if (request.term < node.currentTerm) return false;
  const isFree = node.votedFor === null ||
    node.votedFor === request.candidateId;
  if (!isFree) return false;
  const last = node.log.at(-1);
  return request.lastLogTerm === last.term
    ? request.lastLogIndex >= last.index
    : request.lastLogTerm > last.term;
}`,
  source: { file: 'log.ts', name: 'isUpToDate' },
};

export const hasWon: Rule = {
  id: 'hasWon',
  title: 'Count the votes',
  question:
    'A candidate has voted for itself, and now a reply to RequestVote arrives. The network may delay replies, and a voter may reply more than once. Has the candidate won the election?',
  lesson: 'two-of-four',
  parameters: {
    node: { currentTerm, servers: 'The number of nodes in the cluster, including this one.' },
    election: {
      replies:
        'The replies so far, each { from, term, voteGranted }. The candidate’s own vote is not among them. Never empty: a single-node cluster wins without this call.',
    },
  },
  result: 'true to become the leader, or false.',
  start: `function hasWon(node, election) {
  const voters = election.replies
    .filter((reply) => reply.voteGranted)
    .map((reply) => reply.from);
  return 1 + voters.length >= node.servers / 2;
}`,
  hints: [
    'Two candidates must never both win one term. Try four nodes, and then a reply that arrives late.',
    'Count only votes of *currentTerm*, and each voter once. A majority is more than half.',
  ],
  answer: `function hasWon(node, election) {
  const voters = election.replies
    .filter((reply) => reply.voteGranted)
    .filter((reply) => reply.term === node.currentTerm)
    .map((reply) => reply.from);
  return 1 + new Set(voters).size > node.servers / 2;
}`,
  source: { file: 'election.ts', name: 'handleVoteResponse' },
};

export const seeTerm: Rule = {
  id: 'seeTerm',
  title: 'Update the term',
  question:
    'Every request and every reply carries the term of its sender. A node looks at that term before it handles the message. What are its term, its vote and its state afterwards?',
  lesson: 'cut-off',
  parameters: {
    node: { currentTerm, votedFor, state: '"follower", "candidate" or "leader".' },
    message: { type: '"RequestVote", "AppendEntries" or "reply".', term: 'The sender’s term.' },
  },
  result: '{ currentTerm, votedFor, state }. The state stays as it is, or becomes "follower".',
  start: `function seeTerm(node, message) {
  const { type, term } = message;
  const isFromLeader =
    type === 'AppendEntries' && term === node.currentTerm;
  if (term > node.currentTerm || isFromLeader) {
    return { currentTerm: term, votedFor: null, state: 'follower' };
  }
  return node;
}`,
  hints: [
    'A node has one vote in each term. When may it forget that vote?',
    'Only a higher term clears *votedFor*. A candidate that hears from the leader of its own term follows, and keeps its vote.',
  ],
  answer: `function seeTerm(node, message) {
  const { type, term } = message;
  if (term > node.currentTerm) {
    return { currentTerm: term, votedFor: null, state: 'follower' };
  }
  const hasLost = node.state === 'candidate' &&
    type === 'AppendEntries' && term === node.currentTerm;
  return hasLost ? { ...node, state: 'follower' } : node;
}`,
  source: { file: 'election.ts', name: 'becomeFollower' },
};
