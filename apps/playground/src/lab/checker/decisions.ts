/** A log holds each entry at the position of its index. Position 0 has a placeholder with term 0. */
export interface LogEntry {
  index: number;
  term: number;
}

export interface TermState {
  currentTerm: number;
  votedFor: string | null;
  state: 'follower' | 'candidate' | 'leader';
}

interface RequestVote {
  term: number;
  candidateId: string;
  lastLogIndex: number;
  lastLogTerm: number;
}

/** A heartbeat is such a request without entries. */
export interface AppendEntries {
  term: number;
  prevLogIndex: number;
  prevLogTerm: number;
  entries: LogEntry[];
  leaderCommit: number;
}

export interface VoteReply {
  from: string;
  term: number;
  voteGranted: boolean;
}

interface Server {
  currentTerm: number;
  votedFor: string | null;
  log: LogEntry[];
  commitIndex: number;
}

/** The rules that a student writes, with the names of the paper's figure 2. Each call gets its own copy of the arguments. */
export interface Decisions {
  grantVote: (server: Omit<Server, 'commitIndex'>, request: RequestVote) => boolean;
  /** `replies` has all that arrived since the election began. The candidate's own vote is not among them. */
  hasWon: (
    server: { currentTerm: number; servers: number },
    election: { replies: VoteReply[] },
  ) => boolean;
  /** Runs first for each message. */
  seeTerm: (
    server: TermState,
    message: { type: 'RequestVote' | 'AppendEntries' | 'reply'; term: number },
  ) => TermState;
  /** Returns the new log, or false for a rejection. */
  appendEntries: (
    server: Pick<Server, 'currentTerm' | 'log'>,
    request: AppendEntries,
  ) => LogEntry[] | false;
  /** Returns the new matchIndex of the follower that has replied to `request`. `nextIndex` is already updated. */
  matchIndex: (
    server: Pick<Server, 'currentTerm' | 'log'> & { nextIndex: number; matchIndex: number },
    request: AppendEntries,
    reply: { term: number; success: boolean },
  ) => number;
  /** `matchIndex` has a number for each server, also for the leader. */
  leaderCommit: (server: Omit<Server, 'votedFor'> & { matchIndex: number[] }) => number;
  /** Runs after `appendEntries` has accepted the request, with the new log. */
  followerCommit: (server: Pick<Server, 'commitIndex' | 'log'>, request: AppendEntries) => number;
  /** Returns the fields that survive a restart. */
  persist: (server: Server) => Partial<Server>;
}

export type Decision = keyof Decisions;
export type Arguments<D extends Decision> = Parameters<Decisions[D]>;
export type Answer<D extends Decision> = ReturnType<Decisions[D]>;

/** Includes the candidate's own vote. */
export function votesOf(currentTerm: number, replies: readonly VoteReply[]): number {
  const votes = replies.filter(({ term, voteGranted }) => voteGranted && term === currentTerm);
  return new Set(votes.map(({ from }) => from)).size + 1;
}

/** The paper's answers. */
export const figure2: Decisions = {
  grantVote({ currentTerm, votedFor, log }, { term, candidateId, lastLogIndex, lastLogTerm }) {
    if (term < currentTerm) return false;
    if (votedFor !== null && votedFor !== candidateId) return false;
    const ownLastTerm = log.at(-1)?.term ?? 0;
    if (lastLogTerm !== ownLastTerm) return lastLogTerm > ownLastTerm;
    return lastLogIndex >= log.length - 1;
  },

  hasWon: ({ currentTerm, servers }, { replies }) => votesOf(currentTerm, replies) > servers / 2,

  seeTerm(server, { type, term }) {
    if (term > server.currentTerm) return { currentTerm: term, votedFor: null, state: 'follower' };
    const hearsLeader = type === 'AppendEntries' && term === server.currentTerm;
    return hearsLeader && server.state === 'candidate' ? { ...server, state: 'follower' } : server;
  },

  appendEntries({ currentTerm, log }, { term, prevLogIndex, prevLogTerm, entries }) {
    if (term < currentTerm) return false;
    if (log[prevLogIndex]?.term !== prevLogTerm) return false;
    const hasNews = entries.some((entry) => log[entry.index]?.term !== entry.term);
    return hasNews ? log.slice(0, prevLogIndex + 1).concat(entries) : log;
  },

  matchIndex({ currentTerm, matchIndex }, { term, prevLogIndex, entries }, reply) {
    if (!reply.success || term !== currentTerm || reply.term !== currentTerm) return matchIndex;
    return Math.max(matchIndex, prevLogIndex + entries.length);
  },

  leaderCommit({ currentTerm, commitIndex, log, matchIndex }) {
    const isOnMajority = (index: number) =>
      matchIndex.filter((match) => match >= index).length > matchIndex.length / 2;
    const last = log.findLast(({ index, term }) => term === currentTerm && isOnMajority(index));
    return Math.max(commitIndex, last?.index ?? 0);
  },

  followerCommit({ commitIndex }, { prevLogIndex, entries, leaderCommit }) {
    return Math.max(commitIndex, Math.min(leaderCommit, prevLogIndex + entries.length));
  },

  persist: ({ currentTerm, votedFor, log }) => ({ currentTerm, votedFor, log }),
};

/** Whether figure 2 also permits this answer, where `figure2` gives another. */
export const alternatives: {
  [D in Decision]?: (answer: Answer<D>, ...args: Arguments<D>) => boolean;
} = {
  // The paper takes no maximum, so a late reply can lower matchIndex. That only delays a commit.
  // One of the two terms is enough to check, because they differ in a success only if another rule is wrong.
  matchIndex(index, { currentTerm, matchIndex }, { term, prevLogIndex, entries }, reply) {
    const last = prevLogIndex + entries.length;
    const isCurrent = term === currentTerm || reply.term === currentTerm;
    return reply.success && isCurrent && (index === last || index === Math.max(matchIndex, last));
  },
  // "If there exists an N": it need not be the highest.
  leaderCommit: (index, leader) =>
    index > leader.commitIndex &&
    index <= figure2.leaderCommit(leader) &&
    leader.log[index]?.term === leader.currentTerm,
  // The paper's literal rule can lower commitIndex, which the core ignores.
  followerCommit: (index, { commitIndex }, { prevLogIndex, entries, leaderCommit }) =>
    leaderCommit > commitIndex && index === Math.min(leaderCommit, prevLogIndex + entries.length),
};

/** In the order of the exercises. */
export const decisions = Object.keys(figure2) as readonly Decision[];
