import type { Entry, Message } from '@quorate/raft';
import {
  becomeFollower,
  becomeLeader,
  type CoreOptions,
  handleAppendResponse,
  type Input,
  type Outbound,
  RaftCore,
  type RaftState,
} from '@quorate/raft/internals';
import type {
  Answer,
  AppendEntries,
  Arguments,
  Decision,
  LogEntry,
  VoteReply,
} from './decisions.js';

/** Gets the answer of a decision. It must be one that the node can carry out. */
export type Ask = <D extends Decision>(
  node: string,
  decision: D,
  ...args: Arguments<D>
) => Answer<D>;

type MessageOf<T> = Extract<Message, { type: T }>;

/**
 * The requests to which the followers of a cluster have replied. The paper's leader knows the request of each reply, but
 * the core's response does not name it. So a response carries its position in this list in place of its session.
 */
type Requests = { readonly request: AppendEntries; readonly session: number }[];

const noInput: Input = { type: 'persisted', write: 0 };

/** Creates the cores of one cluster. A node that restarts gets what `persist` keeps of its previous core. */
export function coresOf(ask: Ask): (options: CoreOptions) => RaftCore {
  const latest = new Map<string, PaperNode>();
  const requests: Requests = [];
  return (options) => {
    const persisted = latest.get(options.id)?.persisted();
    const node = new PaperNode({ ...options, ...persisted }, ask, requests);
    latest.set(options.id, node);
    return node.core;
  };
}

/**
 * A real core that receives messages as figure 2 says, and asks for each decision. Campaigns, replication and the log
 * remain the core's. Its protections beyond the paper are off, because they would hide mistakes.
 */
class PaperNode {
  readonly core: RaftCore;
  readonly #raft: RaftState;
  readonly #commitTo: (index: number) => void;
  /** The replies in each campaign. */
  readonly #replies = new Map<object, VoteReply[]>();
  /** By the core's progress of a follower, which lasts for one leadership. Commits use these values, and replication the core's own. */
  readonly #matchIndex = new WeakMap<object, number>();

  constructor(
    options: CoreOptions,
    private readonly ask: Ask,
    private readonly requests: Requests,
  ) {
    this.core = new RaftCore(options);
    const raft = this.core['state'] as RaftState;
    this.#raft = raft;
    raft.assert = () => undefined;
    // Only the decisions commit.
    this.#commitTo = raft.commitTo.bind(raft);
    raft.commitTo = () => undefined;
    const step = this.core.step.bind(this.core);
    this.core.step = (now, input, wall) => {
      raft.now = Math.max(raft.now, now);
      const effects = step(now, this.#handle(input), wall);
      effects.messages = effects.messages.map((sent) => this.#withPaperHeartbeat(sent));
      return effects;
    };
  }

  persisted(): Pick<CoreOptions, 'hardState' | 'entries' | 'commitIndex'> {
    const { id, term, votedFor, commitIndex, log } = this.#raft;
    const kept = this.ask(id, 'persist', {
      currentTerm: term,
      votedFor,
      log: this.#log(),
      commitIndex,
    });
    return {
      hardState: { term: kept.currentTerm ?? 0, votedFor: kept.votedFor ?? null },
      entries: [...log.between(1, (kept.log?.length ?? 2) - 1)],
      commitIndex: kept.commitIndex ?? 0,
    };
  }

  /** Returns what is left for the core to handle. */
  #handle(input: Input): Input {
    const { disk } = this.#raft;
    switch (input.type) {
      case 'message':
        this.#receive(input.from, input.message);
        return noInput;
      case 'persisted': {
        const before = disk.durableIndex;
        disk.persisted(input.write);
        if (disk.durableIndex > before) this.#leaderCommit();
        return input;
      }
      case 'acknowledged':
      case 'connection-changed':
      case 'peer-disconnected':
      case 'peer-rolled-back':
        return noInput;
      default:
        return input;
    }
  }

  #receive(from: string, message: Message): void {
    switch (message.type) {
      case 'vote-request':
        return this.#requestVote(from, message);
      case 'vote-response':
        return this.#countVote(from, message);
      case 'append-request':
        return this.#appendEntries(from, message);
      case 'heartbeat': {
        const { known: prevIndex, quorumAgeMs: prevTerm } = message;
        return this.#appendEntries(from, { ...message, prevIndex, prevTerm, entries: [] });
      }
      case 'append-response':
        return this.#updateMatchIndex(from, message);
      default:
    }
  }

  /** The paper's heartbeat is an AppendEntries. Two fields that only reads use carry prevLogIndex and prevLogTerm. */
  #withPaperHeartbeat(sent: Outbound): Outbound {
    if (sent.message.type !== 'heartbeat') return sent;
    const { leadership, log, commitIndex: commit } = this.#raft;
    const known = (leadership?.progress.get(sent.to)?.next ?? 1) - 1;
    return {
      ...sent,
      message: { ...sent.message, commit, known, quorumAgeMs: log.termAt(known) ?? 0 },
    };
  }

  #seeTerm(type: Arguments<'seeTerm'>[1]['type'], term: number): void {
    const raft = this.#raft;
    const { id, term: currentTerm, votedFor, role } = raft;
    const state = role === 'pre-candidate' ? 'follower' : role;
    const next = this.ask(id, 'seeTerm', { currentTerm, votedFor, state }, { type, term });
    if (next.state === 'follower') becomeFollower(raft, next.currentTerm);
    raft.setTerm(next.currentTerm);
    // The core's own methods never lower the term, and always clear the vote in a new one.
    raft.term = next.currentTerm;
    raft.votedFor = next.votedFor;
  }

  #requestVote(
    candidateId: string,
    { term, lastIndex, lastTerm }: MessageOf<'vote-request'>,
  ): void {
    const raft = this.#raft;
    this.#seeTerm('RequestVote', term);
    const server = { currentTerm: raft.term, votedFor: raft.votedFor, log: this.#log() };
    const request = { term, candidateId, lastLogIndex: lastIndex, lastLogTerm: lastTerm };
    const isGranted = this.ask(raft.id, 'grantVote', server, request);
    if (isGranted) raft.setVote(candidateId);
    raft.sendWhenDurable(candidateId, {
      type: 'vote-response',
      term: raft.term,
      preVote: false,
      // The message needs a reason, but the answer has none.
      refusal: isGranted ? null : 'log-behind',
      configurationIndex: 0,
    });
  }

  #countVote(from: string, { term, refusal }: MessageOf<'vote-response'>): void {
    const raft = this.#raft;
    this.#seeTerm('reply', term);
    const { campaign, configuration } = raft;
    if (campaign === null) return;
    const replies = [
      ...(this.#replies.get(campaign) ?? []),
      { from, term, voteGranted: refusal === null },
    ];
    this.#replies.set(campaign, replies);
    const server = { currentTerm: raft.term, servers: configuration.members.length };
    if (!this.ask(raft.id, 'hasWon', server, { replies })) return;
    becomeLeader(raft, 1 + replies.filter(({ voteGranted }) => voteGranted).length);
  }

  #appendEntries(from: string, message: Omit<MessageOf<'append-request'>, 'type'>): void {
    const raft = this.#raft;
    const { term, session, prevIndex, prevTerm } = message;
    this.#seeTerm('AppendEntries', term);
    if (term === raft.term && raft.role === 'follower') raft.setLeader(from);
    const sent = [...message.entries];
    const request = {
      term,
      prevLogIndex: prevIndex,
      prevLogTerm: prevTerm,
      entries: sent.map((entry) => ({ index: entry.index, term: entry.term })),
      leaderCommit: message.commit,
    };
    const log = this.ask(
      raft.id,
      'appendEntries',
      { currentTerm: raft.term, log: this.#log() },
      request,
    );
    if (log) {
      this.#replaceLog(log, sent);
      const server = { commitIndex: raft.commitIndex, log };
      this.#commitTo(this.ask(raft.id, 'followerCommit', server, request));
    }
    const conflictIndex = log ? 0 : raft.log.lastIndexOfTermAtMost(prevTerm, prevIndex);
    raft.sendWhenDurable(from, {
      type: 'append-response',
      term: raft.term,
      session: this.requests.push({ request, session }) - 1,
      match: log ? prevIndex + sent.length : null,
      rejectedIndex: log ? 0 : prevIndex,
      conflictIndex,
      conflictTerm: raft.log.termAt(conflictIndex) ?? 0,
    });
  }

  #replaceLog(log: readonly LogEntry[], sent: readonly Entry[]): void {
    const raft = this.#raft;
    const from =
      log.find(({ index, term }) => raft.log.termAt(index) !== term)?.index ?? log.length;
    const added = log.slice(from).flatMap(({ index, term }) => {
      const entry = sent.find((one) => one.index === index && one.term === term);
      return entry ?? raft.log.entryAt(index) ?? [];
    });
    if (from <= raft.log.lastIndex) raft.truncate(from);
    if (added.length > 0) raft.append(added);
  }

  #updateMatchIndex(from: string, response: MessageOf<'append-response'>): void {
    const raft = this.#raft;
    const asked = this.requests[response.session];
    if (asked === undefined) return;
    const { request, session } = asked;
    this.#seeTerm('reply', response.term);
    handleAppendResponse(raft, from, { ...response, session });
    const progress = raft.leadership?.progress.get(from);
    if (progress === undefined) return;
    const server = {
      currentTerm: raft.term,
      log: this.#log(),
      nextIndex: progress.next,
      matchIndex: this.#matchIndex.get(progress) ?? 0,
    };
    const reply = { term: response.term, success: response.match !== null };
    this.#matchIndex.set(progress, this.ask(raft.id, 'matchIndex', server, request, reply));
    this.#leaderCommit();
  }

  #leaderCommit(): void {
    const { id, term, commitIndex, leadership, configuration, disk, log } = this.#raft;
    if (leadership === null) return;
    const matchIndex = configuration.members.map((member) => {
      const progress = leadership.progress.get(member.id);
      if (progress === undefined) return disk.durableIndex;
      // A correct leaderCommit may read the log at any of these indexes.
      return Math.min(this.#matchIndex.get(progress) ?? 0, log.lastIndex);
    });
    const server = { currentTerm: term, commitIndex, log: this.#log(), matchIndex };
    this.#commitTo(this.ask(id, 'leaderCommit', server));
  }

  #log(): LogEntry[] {
    const { log } = this.#raft;
    const entries = [];
    for (let index = 0; index <= log.lastIndex; index++) {
      entries.push({ index, term: log.termAt(index) ?? 0 });
    }
    return entries;
  }
}
