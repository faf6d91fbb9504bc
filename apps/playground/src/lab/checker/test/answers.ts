import type { Verdict } from '../check.js';
import {
  type AppendEntries,
  type Arguments,
  type Decision,
  type Decisions,
  figure2,
  type LogEntry,
  type VoteReply,
} from '../decisions.js';

/** An answer that a student might write, and the verdict that it must get. */
export interface Sample {
  readonly name: string;
  readonly answers: Partial<Decisions>;
  readonly verdict: Verdict['type'];
}

/** The most common index fails in 20 moves on five nodes, but only some seeds find a run that short. */
export const maxMovesOf = (name: string): number =>
  name === 'leaderCommit takes the most common index' ? 24 : 20;

type Table<D extends Decision> = Partial<Record<Verdict['type'], Record<string, Decisions[D]>>>;

function samples<D extends Decision>(decision: D, table: Table<D>): Sample[] {
  return Object.entries(table).flatMap(([verdict, functions]) =>
    Object.entries(functions).map(([name, decide]) => ({
      name: `${decision} ${name}`,
      answers: { [decision]: decide },
      verdict: verdict as Verdict['type'],
    })),
  );
}

/** A vote that follows figure 2, except for how it compares the last entries of the logs. */
function comparing(accepts: (theirs: LogEntry, own: LogEntry) => boolean): Decisions['grantVote'] {
  return ({ currentTerm, votedFor, log }, { term, candidateId, lastLogIndex, lastLogTerm }) =>
    term >= currentTerm &&
    (votedFor ?? candidateId) === candidateId &&
    accepts({ index: lastLogIndex, term: lastLogTerm }, log.at(-1)!);
}

/** `votes` has the candidate's own, and one for each other server that has granted its vote in this term. */
function winning(isEnough: (votes: number, servers: number) => boolean): Decisions['hasWon'] {
  return ({ currentTerm, servers }, { replies }) =>
    isEnough(
      votesIn(replies.filter(({ term, voteGranted }) => voteGranted && term === currentTerm)),
      servers,
    );
}

const votesIn = (replies: VoteReply[]) => 1 + new Set(replies.map(({ from }) => from)).size;

/** Makes the checks of figure 2, and then this change. */
function changing(
  change: (log: LogEntry[], request: Arguments<'appendEntries'>[1]) => LogEntry[],
): Decisions['appendEntries'] {
  return (server, request) => figure2.appendEntries(server, request) && change(server.log, request);
}

/** Ignores rejections and replies of old terms, as figure 2 does. */
function matching(afterSuccess: Decisions['matchIndex']): Decisions['matchIndex'] {
  return (leader, request, reply) =>
    reply.success && reply.term === leader.currentTerm
      ? afterSuccess(leader, request, reply)
      : leader.matchIndex;
}

const endOf = ({ prevLogIndex, entries }: AppendEntries) => prevLogIndex + entries.length;

type Leader = Arguments<'leaderCommit'>[0];

/** Commits the last entry for which this holds. */
function committing(
  mayCommit: (copies: number, servers: number, isOwnTerm: boolean) => boolean,
): Decisions['leaderCommit'] {
  return ({ currentTerm, commitIndex, log, matchIndex }) => {
    const copiesOf = (index: number) => matchIndex.filter((match) => match >= index).length;
    const last = log.findLast(({ index, term }) =>
      mayCommit(copiesOf(index), matchIndex.length, term === currentTerm),
    );
    return Math.max(commitIndex, last?.index ?? 0);
  };
}

const ifOwnTerm = ({ log, currentTerm, commitIndex }: Leader, index: number) =>
  log[index]?.term === currentTerm ? Math.max(commitIndex, index) : commitIndex;

const following = (currentTerm: number) =>
  ({ currentTerm, votedFor: null, state: 'follower' }) as const;

/** Those with the verdict `differs` do no harm. */
export const mistakes: readonly Sample[] = [
  ...samples('grantVote', {
    unsafe: {
      'ignores the logs': comparing(() => true),
      'compares only the lengths': comparing((theirs, own) => theirs.index >= own.index),
      'compares only the terms': comparing((theirs, own) => theirs.term >= own.term),
      'accepts a later term or a longer log': comparing(
        (theirs, own) => theirs.term > own.term || theirs.index >= own.index,
      ),
      'compares the length before the term': comparing(
        (theirs, own) => (theirs.index - own.index || theirs.term - own.term) >= 0,
      ),
      'allows one missing entry': comparing(
        (theirs, own) => (theirs.term - own.term || theirs.index + 1 - own.index) >= 0,
      ),
      'compares the logs as text': comparing(
        (theirs, own) => `${theirs.term}.${theirs.index}` >= `${own.term}.${own.index}`,
      ),
      'votes twice': (server, request) => figure2.grantVote({ ...server, votedFor: null }, request),
      "takes the candidate's term for that of its log": (server, request) =>
        figure2.grantVote(server, { ...request, lastLogTerm: request.term }),
    },
    'no-progress': {
      'needs a log that is both as late and as long': comparing(
        (theirs, own) => theirs.term >= own.term && theirs.index >= own.index,
      ),
      'refuses an equal log': comparing(
        (theirs, own) => (theirs.term - own.term || theirs.index - own.index) > 0,
      ),
      'needs an equal log': comparing(
        (theirs, own) => theirs.term === own.term && theirs.index === own.index,
      ),
      'needs a higher term': (server, request) =>
        request.term > server.currentTerm && figure2.grantVote(server, request),
    },
    differs: {
      'votes for a candidate of an old term': (server, request) =>
        figure2.grantVote({ ...server, currentTerm: 0 }, request),
    },
  }),
  ...samples('hasWon', {
    unsafe: {
      'counts votes of earlier terms': ({ servers }, { replies }) =>
        votesIn(replies.filter(({ voteGranted }) => voteGranted)) > servers / 2,
      'counts refusals': ({ currentTerm, servers }, { replies }) =>
        votesIn(replies.filter(({ term }) => term === currentTerm)) > servers / 2,
      'counts a repeated reply': ({ currentTerm, servers }, { replies }) =>
        1 + replies.filter(({ term, voteGranted }) => voteGranted && term === currentTerm).length >
        servers / 2,
      'needs only half of the votes': winning((votes, servers) => votes >= servers / 2),
      'always needs two votes': winning((votes) => votes >= 2),
      'needs a majority of the replies': (server, { replies }) =>
        figure2.hasWon({ ...server, servers: votesIn(replies) }, { replies }),
    },
    'no-progress': {
      'forgets its own vote': winning((votes, servers) => votes - 1 > servers / 2),
      'needs all votes': winning((votes, servers) => votes === servers),
      'never wins': () => false,
    },
  }),
  ...samples('seeTerm', {
    unsafe: {
      'clears its vote when it hears the leader': (server, message) =>
        message.type === 'AppendEntries' && message.term >= server.currentTerm
          ? following(message.term)
          : figure2.seeTerm(server, message),
      'remains leader in a later term': (server, message) => ({
        ...figure2.seeTerm(server, message),
        ...(server.state === 'leader' && { state: 'leader' }),
      }),
      'adopts a lower term too': (server, message) =>
        message.term === server.currentTerm
          ? figure2.seeTerm(server, message)
          : following(message.term),
      'ignores the term of a leader': (server, message) =>
        message.type === 'AppendEntries' ? server : figure2.seeTerm(server, message),
    },
    'no-progress': {
      'keeps its vote in a later term': (server, message) => ({
        ...figure2.seeTerm(server, message),
        votedFor: server.votedFor,
      }),
      'steps down in its own term': (server, message) =>
        message.term === server.currentTerm
          ? { ...server, state: 'follower' }
          : figure2.seeTerm(server, message),
    },
    differs: {
      'clears its vote when it loses an election': (server, message) => {
        const next = figure2.seeTerm(server, message);
        return next.state === server.state ? next : following(next.currentTerm);
      },
      'remains candidate in a later term': (server, message) => ({
        ...figure2.seeTerm(server, message),
        ...(server.state === 'candidate' && { state: 'candidate' }),
      }),
      'ignores the term of a reply': (server, message) =>
        message.type === 'reply' ? server : figure2.seeTerm(server, message),
      'remains candidate when it hears the leader': (server, { term }) =>
        term > server.currentTerm ? following(term) : server,
    },
  }),
  ...samples('appendEntries', {
    unsafe: {
      'always cuts the log after the new entries': changing((log, { prevLogIndex, entries }) => [
        ...log.slice(0, prevLogIndex + 1),
        ...entries,
      ]),
      'cuts the log unless it is a heartbeat': changing((log, { prevLogIndex, entries }) =>
        entries.length === 0 ? log : [...log.slice(0, prevLogIndex + 1), ...entries],
      ),
      'keeps the entries after a conflict': changing((log, { prevLogIndex, entries }) =>
        log.toSpliced(prevLogIndex + 1, entries.length, ...entries),
      ),
      'keeps conflicting entries': changing((log, { entries }) => [
        ...log,
        ...entries.filter(({ index }) => index >= log.length),
      ]),
      'stores only the first entry': (server, request) =>
        figure2.appendEntries(server, { ...request, entries: request.entries.slice(0, 1) }),
      'accepts every heartbeat': (server, request) =>
        request.entries.length === 0 && request.term >= server.currentTerm
          ? server.log
          : figure2.appendEntries(server, request),
      'accepts an old leader': (server, request) =>
        figure2.appendEntries({ ...server, currentTerm: 0 }, request),
      'ignores prevLogTerm': (server, request) =>
        figure2.appendEntries(server, {
          ...request,
          prevLogTerm: server.log[request.prevLogIndex]?.term ?? 0,
        }),
    },
    'no-progress': {
      'accepts entries only at the end of its log': (server, request) =>
        request.prevLogIndex === server.log.length - 1 && figure2.appendEntries(server, request),
      'rejects everything': () => false,
    },
    error: {
      'reads after the end of its log': (server, request) =>
        server.log[request.prevLogIndex]!.term === request.prevLogTerm &&
        figure2.appendEntries(server, request),
      'appends entries that it has already': changing((log, { entries }) => [...log, ...entries]),
    },
  }),
  ...samples('matchIndex', {
    unsafe: {
      "takes the leader's last index": matching(({ log }) => log.length - 1),
      'takes nextIndex - 1': matching(({ nextIndex }) => nextIndex - 1),
      'adds the number of entries': matching(
        ({ matchIndex }, { entries }) => matchIndex + entries.length,
      ),
      'is one too high': matching((_, request) => endOf(request) + 1),
      'counts a rejection': (leader, request, reply) =>
        figure2.matchIndex(leader, request, { ...reply, success: true }),
    },
    'no-progress': {
      'never changes': ({ matchIndex }) => matchIndex,
    },
    differs: {
      'takes prevLogIndex': matching((_, { prevLogIndex }) => prevLogIndex),
      'ignores heartbeats': matching(
        ({ matchIndex }, { entries }) => entries.at(-1)?.index ?? matchIndex,
      ),
      'starts again after a rejection': (leader, request, reply) =>
        reply.success ? figure2.matchIndex(leader, request, reply) : 0,
    },
  }),
  ...samples('leaderCommit', {
    unsafe: {
      'counts the copies of an old entry': committing((copies, servers) => copies > servers / 2),
      'counts itself twice': committing(
        (copies, servers, isOwnTerm) => isOwnTerm && copies + 1 > servers / 2,
      ),
      'always needs two copies': committing((copies, _, isOwnTerm) => isOwnTerm && copies >= 2),
      'takes the most common index': (leader) => {
        const countOf = (index: number) => leader.matchIndex.filter((one) => one === index).length;
        const ranked = leader.matchIndex.toSorted((a, b) => countOf(b) - countOf(a) || a - b);
        return ifOwnTerm(leader, ranked[0]!);
      },
      'takes the mean of the indexes': (leader) => {
        const sum = leader.matchIndex.reduce((total, match) => total + match);
        return ifOwnTerm(leader, Math.floor(sum / leader.matchIndex.length));
      },
      'sorts the indexes as text': (leader) =>
        ifOwnTerm(leader, leader.matchIndex.sort()[(leader.matchIndex.length - 1) >> 1]!),
    },
    differs: {
      // Each majority of four servers includes one of any two.
      'needs only half of the servers': committing(
        (copies, servers, isOwnTerm) => isOwnTerm && copies >= servers / 2,
      ),
    },
    'no-progress': {
      'waits for all servers': committing(
        (copies, servers, isOwnTerm) => isOwnTerm && copies === servers,
      ),
      'stops at an old entry': (leader) =>
        leader.log[leader.commitIndex + 1]?.term === leader.currentTerm
          ? figure2.leaderCommit(leader)
          : leader.commitIndex,
      'never commits its last entry': (leader) =>
        figure2.leaderCommit({ ...leader, log: leader.log.slice(0, -1) }),
    },
  }),
  ...samples('followerCommit', {
    unsafe: {
      'commits up to the end of its own log': ({ commitIndex, log }, { leaderCommit }) =>
        Math.max(commitIndex, Math.min(leaderCommit, log.length - 1)),
      "takes the leader's index": (_, { leaderCommit }) => leaderCommit,
      'commits all that it receives': (_, { prevLogIndex, entries }) =>
        prevLogIndex + entries.length,
      'trusts a heartbeat': (server, request) =>
        request.entries.length === 0
          ? Math.min(request.leaderCommit, server.log.length - 1)
          : figure2.followerCommit(server, request),
    },
    'no-progress': {
      'ignores heartbeats': (server, request) =>
        request.entries.length === 0 ? server.commitIndex : figure2.followerCommit(server, request),
    },
    differs: {
      'follows a late request back': (_, { leaderCommit, prevLogIndex, entries }) =>
        Math.min(leaderCommit, prevLogIndex + entries.length),
    },
  }),
  ...samples('persist', {
    unsafe: {
      'forgets its vote': ({ currentTerm, log }) => ({ currentTerm, log }),
      'forgets its term': ({ votedFor, log }) => ({ votedFor, log }),
      'forgets its log': ({ currentTerm, votedFor }) => ({ currentTerm, votedFor }),
      'keeps only committed entries': (server) => ({
        ...server,
        log: server.log.slice(0, server.commitIndex + 1),
      }),
      'takes its term from its log': ({ votedFor, log }) => ({
        currentTerm: log.at(-1)!.term,
        votedFor,
        log,
      }),
      'takes its whole log for committed': (server) => ({
        ...server,
        commitIndex: server.log.length - 1,
      }),
    },
  }),
];

/** Mistakes that need a new cluster, an unusual cluster size, or large numbers. */
export const edgeCaseMistakes: readonly Sample[] = [
  ...[10, 1_000, 2 ** 32].flatMap((factor) =>
    samples('grantVote', {
      differs: {
        [`compares term * ${factor} + index`]: comparing(
          (theirs, own) => theirs.term * factor + theirs.index >= own.term * factor + own.index,
        ),
      },
    }),
  ),
  ...samples('grantVote', {
    differs: {
      'rejects an empty log': (server, request) =>
        request.lastLogIndex > 0 && figure2.grantVote(server, request),
      'takes a vote for n10 for a vote for n1': (server, request) =>
        figure2.grantVote(
          server.votedFor?.includes(request.candidateId) ? { ...server, votedFor: null } : server,
          request,
        ),
      'takes a request of n10 for a request of n1': (server, request) =>
        figure2.grantVote(
          request.candidateId.includes(server.votedFor ?? '')
            ? { ...server, votedFor: null }
            : server,
          request,
        ),
    },
    error: {
      'reads entry 1': (server, request) =>
        server.log[1]!.term > 0 && figure2.grantVote(server, request),
    },
  }),
  ...samples('hasWon', {
    differs: {
      'always wins with three votes': winning(
        (votes, servers) => votes >= 3 || votes > servers / 2,
      ),
      'always wins among two servers': winning(
        (votes, servers) => servers === 2 || votes > servers / 2,
      ),
      'drops only adjacent duplicate votes': ({ currentTerm, servers }, { replies }) =>
        1 +
          replies
            .filter(({ term, voteGranted }) => voteGranted && term === currentTerm)
            .filter(({ from }, at, votes) => from !== votes[at - 1]?.from).length >
        servers / 2,
    },
  }),
  ...samples('seeTerm', {
    differs: {
      'stays in term 0': (server, message) =>
        server.currentTerm ? figure2.seeTerm(server, message) : server,
      'truncates terms to 32 bits': (server, { type, term }) =>
        figure2.seeTerm(server, { type, term: term | 0 }),
    },
  }),
  ...samples('appendEntries', {
    differs: {
      'takes term 0 for a missing entry': (server, request) =>
        !!server.log[request.prevLogIndex]?.term && figure2.appendEntries(server, request),
      'clears its log on a heartbeat at index 0': (server, request) =>
        figure2.appendEntries(
          request.prevLogIndex === 0 && server.log.length === 2
            ? { ...server, log: server.log.slice(0, 1) }
            : server,
          request,
        ),
      'stores at most 1,000 entries of a request': (server, request) =>
        figure2.appendEntries(server, { ...request, entries: request.entries.slice(0, 1_000) }),
    },
  }),
  ...samples('matchIndex', {
    differs: {
      // It is unsafe, but only in a long run. The playground has a scenario for that.
      'accepts a reply of an old term': ({ matchIndex }, request, { success }) =>
        success ? Math.max(matchIndex, endOf(request)) : matchIndex,
    },
  }),
  ...samples('leaderCommit', {
    differs: {
      'never commits alone': committing(
        (copies, servers, isOwnTerm) => isOwnTerm && copies > Math.max(1, servers / 2),
      ),
      'returns -1 for an empty log': (leader) =>
        leader.log.length > 1 ? figure2.leaderCommit(leader) : -1,
      'looks only at its last 500 entries': (leader) =>
        figure2.leaderCommit({ ...leader, log: leader.log.slice(-500) }),
    },
  }),
  ...samples('followerCommit', {
    differs: {
      'takes index 0 for a missing index': (
        { commitIndex, log },
        { leaderCommit, prevLogIndex, entries },
      ) =>
        Math.max(
          commitIndex,
          Math.min(leaderCommit, prevLogIndex + entries.length || log.length - 1),
        ),
    },
  }),
  ...samples('persist', {
    differs: {
      'forgets a log of one entry': ({ currentTerm, votedFor, log }) => ({
        currentTerm,
        votedFor,
        ...(log.length > 2 && { log }),
      }),
      'keeps at most 1,024 entries': (server) =>
        figure2.persist({ ...server, log: server.log.slice(0, 1_024) }),
    },
  }),
];

const correctParts = [
  ...samples('grantVote', {
    agrees: {
      'relies on seeTerm, and on a candidate having no entry of its own term': (server, request) =>
        request.term === server.currentTerm &&
        server.log.at(-1)!.term < request.term &&
        figure2.grantVote(server, request),
      'subtracts the last entries': comparing(
        (theirs, own) => (theirs.term - own.term || theirs.index - own.index) >= 0,
      ),
    },
    differs: {
      'does not repeat a vote': (server, request) =>
        server.votedFor === null && figure2.grantVote(server, request),
      'votes only in even terms': (server, request) =>
        request.term % 2 === 0 && figure2.grantVote(server, request),
    },
  }),
  ...samples('hasWon', {
    agrees: {
      'relies on the election ending at the deciding vote': (server, election) =>
        election.replies.at(-1)!.voteGranted &&
        winning((votes, servers) => votes === (servers >> 1) + 1)(server, election),
      'rounds the majority': winning((votes, servers) => votes >= Math.floor(servers / 2) + 1),
    },
    differs: {
      'gives up after a reply of an old term': (server, election) =>
        election.replies.every(({ term }) => term === server.currentTerm) &&
        figure2.hasWon(server, election),
    },
  }),
  ...samples('seeTerm', {
    agrees: {
      'changes its argument': (server, { type, term }) => {
        if (term > server.currentTerm) Object.assign(server, following(term));
        if (type === 'AppendEntries' && term === server.currentTerm) server.state = 'follower';
        return server;
      },
    },
    differs: {
      'gives up its vote in a term with a leader': (server, message) => {
        const next = figure2.seeTerm(server, message);
        const hasLeader = message.type === 'AppendEntries' && message.term === next.currentTerm;
        return hasLeader ? { ...next, votedFor: next.votedFor ?? 'the leader' } : next;
      },
      'ignores candidates while it leads': (server, message) =>
        server.state === 'leader' && message.type === 'RequestVote'
          ? server
          : figure2.seeTerm(server, message),
    },
  }),
  ...samples('appendEntries', {
    agrees: {
      'relies on Log Matching': changing((log, { prevLogIndex, entries }) => {
        const last = entries.at(-1);
        return !last || log[last.index]?.term === last.term
          ? log
          : [...log.slice(0, prevLogIndex + 1), ...entries];
      }),
      'changes its log entry by entry': changing((log, { entries }) => {
        for (const entry of entries) {
          if (log[entry.index]?.term !== entry.term) log.splice(entry.index, Infinity, entry);
        }
        return log;
      }),
    },
    differs: {
      'rejects entries that are followed by known ones of the same leader': (server, request) => {
        const after = server.log[request.prevLogIndex + request.entries.length + 1];
        const isLate = request.entries.length > 0 && after?.term === request.term;
        return !isLate && figure2.appendEntries(server, request);
      },
    },
  }),
  ...samples('matchIndex', {
    agrees: {
      'takes no maximum': matching((_, request) => endOf(request)),
      "checks only the request's term": ({ currentTerm, matchIndex }, request, { success }) =>
        success && request.term === currentTerm ? Math.max(matchIndex, endOf(request)) : matchIndex,
      'relies on its log having the entries of the request': matching(
        ({ log, matchIndex }, request) => Math.max(matchIndex, log[endOf(request)]!.index),
      ),
      'relies on nextIndex being updated': matching(({ nextIndex }, request) =>
        Math.min(nextIndex - 1, endOf(request)),
      ),
    },
  }),
  ...samples('leaderCommit', {
    agrees: {
      'commits the smallest valid index': (leader) =>
        leader.log
          .slice(leader.commitIndex + 1, figure2.leaderCommit(leader) + 1)
          .find(({ term }) => term === leader.currentTerm)?.index ?? leader.commitIndex,
      'takes the median': (leader) =>
        ifOwnTerm(leader, leader.matchIndex.sort((a, b) => b - a)[leader.matchIndex.length >> 1]!),
    },
    differs: {
      'commits an old entry that all servers store': committing(
        (copies, servers, isOwnTerm) => copies === servers || (isOwnTerm && copies > servers / 2),
      ),
      'commits one entry at a time': (leader) =>
        Math.min(leader.commitIndex + 1, figure2.leaderCommit(leader)),
    },
  }),
  ...samples('followerCommit', {
    agrees: {
      'follows the paper literally': ({ commitIndex }, { leaderCommit, prevLogIndex, entries }) =>
        leaderCommit > commitIndex
          ? Math.min(leaderCommit, prevLogIndex + entries.length)
          : commitIndex,
      'never goes back': ({ commitIndex }, { leaderCommit, prevLogIndex, entries }) =>
        Math.max(commitIndex, Math.min(leaderCommit, entries.at(-1)?.index ?? prevLogIndex)),
    },
    differs: {
      "trusts its entries of the leader's term": (server, request) =>
        server.log[request.leaderCommit]?.term === request.term
          ? request.leaderCommit
          : figure2.followerCommit(server, request),
      'commits one entry at a time': (server, request) =>
        Math.min(server.commitIndex + 1, figure2.followerCommit(server, request)),
    },
  }),
  ...samples('persist', {
    agrees: { 'resets its commit index': (server) => ({ ...server, commitIndex: 0 }) },
    differs: {
      'keeps everything': (server) => server,
      'starts in the next term without a vote': ({ currentTerm, log }) => ({
        currentTerm: currentTerm + 1,
        log,
      }),
    },
  }),
];

function together(name: string, verdict: Verdict['type'], parts: readonly Sample[]): Sample {
  const chosen = parts.filter((part) => part.verdict === verdict);
  return {
    name,
    verdict,
    answers: Object.fromEntries(chosen.flatMap(({ answers }) => Object.entries(answers))),
  };
}

/** Those with the verdict `differs` are safe and make progress, although figure 2 answers otherwise. */
export const correctAnswers: readonly Sample[] = [
  ...correctParts,
  together('all eight in other words', 'agrees', correctParts),
  together('all eight with legal changes', 'differs', correctParts),
  together('all eight with other legal changes', 'differs', correctParts.toReversed()),
];
