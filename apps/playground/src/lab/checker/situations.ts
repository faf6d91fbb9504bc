import type { Random } from '@quorate/raft-sim/parts';
import {
  type Arguments,
  type Decision,
  figure2,
  type LogEntry,
  type VoteReply,
} from './decisions.js';

/** Upper bounds for one situation. */
export interface Scale {
  readonly servers: number;
  /** The number of entries in a log. */
  readonly entries: number;
  /** The difference between successive terms, and between the last indexes of a candidate and a voter. */
  readonly gap: number;
}

type Generators = { [D in Decision]: () => Arguments<D> };

/** The node that makes each call. It is not n1, which `#candidate` needs as a peer. */
export const self = 'n2';

const lastTermOf = (log: LogEntry[]) => log.at(-1)?.term ?? 0;

/**
 * Generates the arguments of a call. They must satisfy Raft's invariants, because a correct answer may rely
 * on them: for example, logs match, and `seeTerm` has already adopted a request's higher term.
 */
export class Situations implements Generators {
  constructor(
    private readonly random: Random,
    private readonly scale: Scale,
  ) {}

  grantVote(): Arguments<'grantVote'> {
    const { log } = this.#history();
    const lastLogTerm = this.#near(lastTermOf(log));
    // A term's entries start at the same index in every log.
    const first = log.find(({ term }) => term === lastLogTerm)?.index ?? 1;
    const lastLogIndex = lastLogTerm === 0 ? 0 : Math.max(first, this.#near(log.length - 1));
    const term = Math.max(lastLogTerm + 1, lastTermOf(log)) + this.#gap();
    const [candidateId, rival] = [this.#candidate(), this.#candidate()];
    const votedFor = this.random.pick([null, candidateId, rival, this.#vote(term)]);
    return [
      { currentTerm: term + this.#gap(), votedFor, log },
      { term, candidateId, lastLogIndex, lastLogTerm },
    ];
  }

  hasWon(): Arguments<'hasWon'> {
    const { random } = this;
    const servers = random.integer([2, this.scale.servers]);
    const server = { currentTerm: 1 + this.#upTo(this.scale.gap), servers };
    const [count, grantRate] = [random.integer([1, 4 * servers]), random.next()];
    const replies: VoteReply[] = [];
    // The election ends with the deciding vote.
    while (replies.length < count && !figure2.hasWon(server, { replies })) {
      const term = Math.max(1, server.currentTerm - this.#gap());
      const from = this.#peer(servers);
      // A voter can reject a delayed request of an earlier term, and then grant its vote. Term 1 has no such request.
      const earlier =
        term === 1 ? replies.find((one) => one.from === from && one.term === 1) : null;
      replies.push({ from, term, voteGranted: earlier?.voteGranted ?? random.chance(grantRate) });
    }
    return [server, { replies }];
  }

  seeTerm(): Arguments<'seeTerm'> {
    const currentTerm = this.#upTo(this.scale.gap);
    const term = Math.max(1, this.#near(currentTerm));
    const state = this.random.pick(['follower', 'candidate', 'leader'] as const);
    const type = this.random.pick(['RequestVote', 'AppendEntries', 'reply'] as const);
    const hasCampaigned = state !== 'follower' || type === 'reply';
    const hasTwoLeaders = state === 'leader' && type === 'AppendEntries' && term === currentTerm;
    if (hasTwoLeaders || (hasCampaigned && currentTerm === 0)) return this.seeTerm();
    const votedFor = state === 'follower' ? this.#vote(currentTerm) : self;
    return [
      { currentTerm, votedFor, state },
      { type, term },
    ];
  }

  appendEntries(): Arguments<'appendEntries'> {
    const { log, request } = this.#replication();
    const currentTerm = request.term + this.#gap();
    const isStale = currentTerm > request.term;
    return [{ currentTerm, log: isStale ? this.#extend(log, currentTerm) : log }, request];
  }

  matchIndex(): Arguments<'matchIndex'> {
    const { leaderLog, log: followerLog, request } = this.#replication();
    const success = followerLog[request.prevLogIndex]?.term === request.prevLogTerm;
    const currentTerm = request.term + this.#gap();
    const log = currentTerm > request.term ? this.#extend(leaderLog, currentTerm) : leaderLog;
    const matchIndex = this.#upTo(log.length - 1);
    // A follower that is already in the leader's term rejects a request of an earlier one.
    const term = success ? request.term : this.random.pick([request.term, currentTerm]);
    const reply = { term, success };
    const server = { currentTerm, log, nextIndex: 0, matchIndex };
    const known = figure2.matchIndex(server, request, reply);
    server.nextIndex = known + 1 + this.#upTo(log.length - 1 - known);
    return [server, request, reply];
  }

  leaderCommit(): Arguments<'leaderCommit'> {
    const { term: currentTerm, leaderLog: log } = this.#history();
    const last = log.length - 1;
    const length = this.random.integer([1, this.scale.servers]);
    const matchIndex = this.random.shuffled(
      Array.from({ length }, (_, at) => (at === 0 ? last : this.#upTo(last))),
    );
    const server = { currentTerm, commitIndex: 0, log, matchIndex };
    // The leader may have learned of earlier terms' commits while it was a follower.
    const inherited = log.findLastIndex(({ term }) => term < currentTerm);
    return [{ ...server, commitIndex: this.#upTo(figure2.leaderCommit(server) || inherited) }];
  }

  followerCommit(): Arguments<'followerCommit'> {
    const { log: before, request, matching } = this.#replication();
    const log = figure2.appendEntries({ currentTerm: request.term, log: before }, request);
    return log ? [{ commitIndex: this.#upTo(matching), log }, request] : this.followerCommit();
  }

  persist(): Arguments<'persist'> {
    const { log } = this.#history();
    const currentTerm = lastTermOf(log) + this.#gap();
    const commitIndex = this.#upTo(log.length - 1);
    return [{ currentTerm, votedFor: this.#vote(currentTerm), log, commitIndex }];
  }

  /** Two nodes start with empty logs. In each term, one of them leads, appends, and may replicate a prefix to the other. */
  #history() {
    let log: LogEntry[] = [{ index: 0, term: 0 }];
    let leaderLog = log;
    let term = 0;
    for (let terms = 1 + this.#upTo(7); terms > 0; terms--) {
      if (this.random.chance(0.5)) [log, leaderLog] = [leaderLog, log];
      term += 1 + this.#gap();
      leaderLog = this.#extend(leaderLog, term);
      const sent = this.#upTo(leaderLog.length - 1);
      if (log[sent] !== leaderLog[sent]) log = leaderLog.slice(0, sent + 1);
    }
    return { term, leaderLog, log };
  }

  /** Requests can be delayed, so one may carry any part of the leader's log. */
  #replication() {
    const { term, leaderLog, log } = this.#history();
    const last = leaderLog.length - 1;
    const matching = log.findLastIndex((entry) => entry === leaderLog[entry.index]);
    const prevLogIndex = this.#upTo(this.random.pick([matching, last]));
    const prevLogTerm = leaderLog[prevLogIndex]?.term ?? 0;
    const entries = leaderLog.slice(prevLogIndex + 1).slice(0, this.#upTo(last - prevLogIndex));
    const request = { term, prevLogIndex, prevLogTerm, entries, leaderCommit: this.#upTo(last) };
    return { leaderLog, log, request, matching };
  }

  #extend(log: LogEntry[], term: number): LogEntry[] {
    const length = this.#upTo(Math.ceil(0.75 * (this.scale.entries + 1 - log.length)));
    return log.concat(Array.from({ length }, (_, at) => ({ index: log.length + at, term })));
  }

  #peer(servers = this.scale.servers): string {
    const id = `n${this.random.integer([2, servers])}`;
    return id === self ? 'n1' : id;
  }

  /** Often n1, whose id is a prefix of others. */
  #candidate(): string {
    return this.random.pick(['n1', this.#peer()]);
  }

  #vote(term: number): string | null {
    return term === 0 ? null : this.random.pick([null, self, this.#peer()]);
  }

  #near(value: number): number {
    return Math.max(0, value + this.random.pick([-1, 1]) * (this.#gap() || this.#upTo(1)));
  }

  #gap(): number {
    return this.random.chance(0.6) ? 0 : this.#upTo(this.scale.gap);
  }

  /** Favours the values at which bugs show: both ends of the range, and powers of 2 and 10. */
  #upTo(max: number): number {
    const { random } = this;
    const base = random.pick([2, 10]);
    const power = base ** random.integer([0, max.toString(base).length - 1]);
    const edge = random.pick([1, max, power]) - random.integer([0, 1]);
    return random.chance(0.3) ? random.integer([0, max]) : Math.max(0, Math.min(edge, max));
  }
}
