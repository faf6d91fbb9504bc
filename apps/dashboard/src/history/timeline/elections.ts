import type { ReportedEvent } from './reported-event.js';

/** An answer to a candidate. */
export interface Vote {
  readonly voter: string;
  readonly castAt: number;
  /** When the candidate counted it; else when it was cast. */
  readonly t: number;
  /** Why not; null when it was granted. */
  readonly refusal: string | null;
  /** Whether the candidate received the answer in time. */
  readonly counted: boolean;
}

export interface Round {
  readonly preVote: boolean;
  readonly term: number;
  readonly t: number;
  readonly votesNeeded: number;
  readonly votes: readonly Vote[];
}

/**
 * - `yielded`: it granted a rival's pre-vote, and ended its own campaign
 * - `lost`: it became a follower for another reason, started another election, or ended
 * - `open`: not known yet
 */
type Outcome = 'won' | 'yielded' | 'lost' | 'open';

/** One node's campaign, from its election timeout to the result. */
export interface Election {
  readonly key: string;
  readonly candidate: string;
  readonly t: number;
  readonly until: number | null;
  /** The highest term in which it was a candidate. */
  readonly term: number;
  /** For example `timeout`, `disconnected` or `transfer`; null if unknown. */
  readonly cause: string | null;
  readonly lastLeader: string | null;
  readonly rounds: readonly Round[];
  readonly outcome: Outcome;
}

export const electionTypes = [
  'started',
  'election-timeout',
  'election-started',
  'vote-received',
  'vote-cast',
  'election-won',
  'role-changed',
] as const;

type Mutable<T> = { -readonly [K in keyof T]: T[K] };
type RoundDraft = Mutable<Omit<Round, 'votes'>> & { votes: Vote[] };
type Draft = Mutable<Omit<Election, 'rounds'>> & { rounds: RoundDraft[] };

/** All reported elections, oldest first. @param events in the order of their times */
export function electionsOf(events: readonly ReportedEvent[]): Election[] {
  const all: Draft[] = [];
  const latest = new Map<string, Draft>();
  const previous = new Map<string, ReportedEvent['event']>();

  function close(node: string, until: number, outcome: Outcome): void {
    const election = latest.get(node);
    if (election?.outcome === 'open') Object.assign(election, { until, outcome });
  }
  function begin({
    key,
    node,
    t,
    event,
  }: ReportedEvent<'election-timeout' | 'election-started'>): Draft {
    const isTimeout = event.type === 'election-timeout';
    const election: Draft = {
      key,
      candidate: node,
      t,
      until: null,
      term: event.term,
      cause: isTimeout ? event.cause : null,
      lastLeader: isTimeout ? event.lastLeader : null,
      rounds: [],
      outcome: 'open',
    };
    all.push(election);
    latest.set(node, election);
    return election;
  }

  for (const one of events) {
    const { node, t, event } = one;
    switch (event.type) {
      case 'started':
        close(node, t, 'lost');
        break;
      case 'election-timeout':
        close(node, t, 'lost');
        begin({ ...one, event });
        break;
      case 'election-started': {
        // The events before it may no longer be kept.
        const known = latest.get(node);
        const election = known?.outcome === 'open' ? known : begin({ ...one, event });
        election.rounds.push(roundOf({ ...one, event }));
        election.term = Math.max(election.term, event.term);
        break;
      }
      case 'vote-received':
        noteReceived(latest.get(node), { ...one, event });
        break;
      case 'vote-cast':
        noteCast(latest.get(event.candidate), { ...one, event });
        break;
      case 'election-won':
        close(node, t, 'won');
        break;
      case 'role-changed':
        if (event.role === 'follower') {
          close(node, t, grantsNextTerm(previous.get(node), event.term) ? 'yielded' : 'lost');
        }
        break;
      default:
    }
    previous.set(node, event);
  }
  return all;
}

/** Whether an event is a granted pre-vote for the term after this one. */
const grantsNextTerm = (event: ReportedEvent['event'] | undefined, term: number) =>
  event?.type === 'vote-cast' && event.preVote && event.refusal === null && event.term > term;

function roundOf({ t, event }: ReportedEvent<'election-started'>): RoundDraft {
  return {
    preVote: event.preVote,
    term: event.term,
    t,
    votesNeeded: event.votesNeeded,
    votes: [],
  };
}

function noteReceived(
  election: Draft | undefined,
  { t, event }: ReportedEvent<'vote-received'>,
): void {
  const { from: voter, refusal } = event;
  const round = roundFor(election, event);
  if (!round) return;
  const cast = round.votes.find((vote) => vote.voter === voter && vote.refusal === refusal);
  // A late refusal from an earlier election can precede the voter's answer.
  round.votes = round.votes.filter((vote) => vote.voter !== voter);
  round.votes.push({ voter, castAt: cast?.castAt ?? t, t, refusal, counted: true });
}

function noteCast(
  election: Draft | undefined,
  { node, t, event }: ReportedEvent<'vote-cast'>,
): void {
  const round = roundFor(election, event);
  if (!round || round.votes.some(({ voter }) => voter === node)) return;
  round.votes.push({ voter: node, castAt: t, t, refusal: event.refusal, counted: false });
}

const roundFor = (
  election: Draft | undefined,
  { term, preVote }: Pick<Round, 'term' | 'preVote'>,
) => election?.rounds.findLast((round) => round.term === term && round.preVote === preVote);
