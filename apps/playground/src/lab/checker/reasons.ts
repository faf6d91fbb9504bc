import type { Comparison } from './calls.js';
import { type Answer, type Arguments, type Decision, figure2, votesOf } from './decisions.js';

const majority = (count: number, of: number) =>
  `which is ${count > of / 2 ? 'a' : 'not a'} majority`;
const outdated = (term: number, currentTerm: number) =>
  `The request’s term ${term} is older than the node’s term ${currentTerm}.`;
const committed = (index: number) =>
  `Entry ${index} is already committed, and commitIndex never decreases.`;

const reasons: { [D in Decision]: (answer: Answer<D>, ...args: Arguments<D>) => string } = {
  grantVote(
    isGranted,
    { currentTerm, votedFor, log },
    { term, candidateId, lastLogIndex, lastLogTerm },
  ) {
    if (term < currentTerm) return outdated(term, currentTerm);
    if ((votedFor ?? candidateId) !== candidateId) {
      return `The node has already voted for ${votedFor} in term ${currentTerm}.`;
    }
    const own = log.at(-1) ?? { index: 0, term: 0 };
    const logs =
      lastLogTerm === own.term
        ? `Both logs end in term ${own.term}, the candidate’s at index ${lastLogIndex} and the node’s at index ${own.index}`
        : `The candidate’s log ends in term ${lastLogTerm} and the node’s in term ${own.term}`;
    return isGranted
      ? `${logs}, so the candidate’s log is less up-to-date.`
      : `${logs}, so the candidate’s log is up-to-date, and no other candidate has the node’s vote.`;
  },

  hasWon(_, { currentTerm, servers }, { replies }) {
    const votes = votesOf(currentTerm, replies);
    return `Counting itself, and each voter of term ${currentTerm} once, the candidate has ${votes} of ${servers} votes, ${majority(votes, servers)}.`;
  },

  seeTerm(_, { currentTerm, state }, { type, term }) {
    if (term > currentTerm) {
      return `Term ${term} is newer than the node’s term ${currentTerm}, so the node adopts it, as a follower that has not voted yet.`;
    }
    if (term < currentTerm) {
      return `Term ${term} is older than the node’s term ${currentTerm}, so the message changes nothing.`;
    }
    const stays = `The term stays ${term}, so the node keeps its vote`;
    return type === 'AppendEntries' && state === 'candidate'
      ? `${stays}, but it becomes a follower, because AppendEntries shows that another candidate has won.`
      : `${stays}, and remains a ${state}.`;
  },

  appendEntries(_, { currentTerm, log }, { term, prevLogIndex, prevLogTerm, entries }) {
    if (term < currentTerm) return outdated(term, currentTerm);
    if (log[prevLogIndex]?.term !== prevLogTerm) {
      return `The log has no entry ${prevLogIndex} of term ${prevLogTerm}, so it fails the consistency check.`;
    }
    const matches = `The log matches the leader’s at index ${prevLogIndex}`;
    const first = entries.find((entry) => log[entry.index]?.term !== entry.term);
    if (!first) {
      return `${matches}, and the request has no new entry, so the node accepts it and deletes nothing.`;
    }
    return first.index < log.length
      ? `${matches}, but entry ${first.index} has another term, so the request’s entries replace it and all that follow.`
      : `${matches}, and nothing conflicts, so the node appends the entries from index ${first.index} on.`;
  },

  matchIndex(answer, { currentTerm, matchIndex }, { term, prevLogIndex, entries }, reply) {
    const stays = `so matchIndex stays ${matchIndex}`;
    if (!reply.success) return `A rejection confirms no entry, ${stays}.`;
    if (term !== currentTerm || reply.term !== currentTerm) {
      const other = term === currentTerm ? reply.term : term;
      return `The reply belongs to term ${other}, and both logs may have changed before the leader’s term ${currentTerm}, ${stays}.`;
    }
    const last = prevLogIndex + entries.length;
    return `The reply confirms the follower’s log up to index ${last}, where the request ends${answer > last ? ', and says nothing about later entries' : ''}.`;
  },

  leaderCommit(answer, leader) {
    const { currentTerm, commitIndex, log, matchIndex } = leader;
    const index = Math.max(answer, figure2.leaderCommit(leader));
    if (index <= commitIndex) return committed(commitIndex);
    const copies = matchIndex.filter((match) => match >= index).length;
    const stored = `${copies} of ${matchIndex.length} nodes ${copies === 1 ? 'stores' : 'store'} entry ${index}, ${majority(copies, matchIndex.length)}`;
    if (copies <= matchIndex.length / 2) return `${stored}.`;
    return log[index]?.term === currentTerm
      ? `${stored}, and the entry is of the leader’s own term ${currentTerm}.`
      : `${stored}, but the entry is older than the leader’s term ${currentTerm}, so a later leader could still overwrite it.`;
  },

  followerCommit(answer, { commitIndex }, { prevLogIndex, entries, leaderCommit }) {
    if (answer < commitIndex) return committed(commitIndex);
    return `The leader has committed up to entry ${leaderCommit}, the request shows that the logs match up to entry ${prevLogIndex + entries.length}, and the lower index counts.`;
  },

  persist(saved, { currentTerm, votedFor, log }) {
    if (saved.currentTerm !== currentTerm) {
      return `The node must restart in term ${currentTerm}, because its vote and its rejection of older leaders depend on that term.`;
    }
    if (saved.votedFor !== votedFor) {
      return votedFor === null
        ? `The node has not voted in term ${currentTerm}, so its vote must stay free.`
        : `The node has voted for ${votedFor} in term ${currentTerm}, and must remember that, or it can vote twice in that term.`;
    }
    return saved.log?.length === log.length
      ? 'Figure 2 keeps commitIndex only in memory, because a node learns it again from the leader.'
      : `The node may have acknowledged entries up to index ${log.length - 1}, and a leader counts them as stored.`;
  },
};

/** One sentence that says why figure 2 does not permit the answer of this call. The call must differ. */
export function reasonOf({ decision, answer, args }: Comparison): string {
  return Reflect.apply(reasons[decision], undefined, [answer, ...args]) as string;
}
