import type { Told } from './told.js';

/** An answer to a candidate. */
export interface Vote {
  readonly voter: string;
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

/** `lost`: it became a follower · `undecided`: it started another election, or ended · `open`: not known yet */
export type Outcome = 'won' | 'lost' | 'undecided' | 'open';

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
export function electionsOf(events: readonly Told[]): Election[] {
  const all: Draft[] = [];
  const standing = new Map<string, Draft>();

  function close(node: string, until: number, outcome: Outcome): void {
    const election = standing.get(node);
    if (!election) return;
    Object.assign(election, { until, outcome });
    standing.delete(node);
  }
  function stand({ key, node, t, event }: Told<'election-timeout' | 'election-started'>): Draft {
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
    standing.set(node, election);
    return election;
  }

  for (const one of events) {
    const { node, t, event } = one;
    switch (event.type) {
      case 'started':
        close(node, t, 'undecided');
        break;
      case 'election-timeout':
        close(node, t, 'undecided');
        stand({ ...one, event });
        break;
      case 'election-started': {
        // The events before it may no longer be kept.
        const election = standing.get(node) ?? stand({ ...one, event });
        election.rounds.push(roundOf({ ...one, event }));
        election.term = Math.max(election.term, event.term);
        break;
      }
      case 'vote-received':
        noteReceived(standing.get(node), { ...one, event });
        break;
      case 'election-won':
        close(node, t, 'won');
        break;
      case 'role-changed':
        if (event.role === 'follower') close(node, t, 'lost');
        break;
      default:
    }
  }
  for (const { event, ...one } of events) {
    if (event.type === 'vote-cast') noteCast(all, { ...one, event });
  }
  return all;
}

function roundOf({ t, event }: Told<'election-started'>): RoundDraft {
  return {
    preVote: event.preVote,
    term: event.term,
    t,
    votesNeeded: event.votesNeeded,
    votes: [],
  };
}

function noteReceived(election: Draft | undefined, { t, event }: Told<'vote-received'>): void {
  const { preVote, from: voter } = event;
  const round = election?.rounds.findLast((one) => one.preVote === preVote);
  if (!round) return;
  // A late refusal from an earlier election can precede the voter's answer.
  round.votes = round.votes.filter((vote) => vote.voter !== voter);
  round.votes.push({ voter, t, refusal: event.refusal, counted: true });
}

/** Adds votes that only the voter reported, to the latest round that they can belong to. */
function noteCast(elections: readonly Draft[], { node, t, event }: Told<'vote-cast'>): void {
  const { candidate, preVote, term } = event;
  const round = elections
    .filter((election) => election.candidate === candidate && election.t <= t)
    .flatMap(({ rounds }) => rounds)
    .findLast((one) => one.preVote === preVote && one.term === term);
  if (!round || round.votes.some(({ voter }) => voter === node)) return;
  round.votes.push({ voter: node, t, refusal: event.refusal, counted: false });
}
