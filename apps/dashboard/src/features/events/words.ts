import type { NameSample, StoreEffect } from '@quorate/contract';
import type { Way } from '../../history/faults/ways.js';
import { effectInWords, waysInWords } from '../../text/faults-in-words.js';
import { integer } from '../../text/notation.js';
import { count, groupList, list, type Sentences, verb } from '../../text/phrases.js';
import type { Entries } from './logic/feed-event.js';
import type { Statement } from './logic/feed.js';
import { sidesOf } from './logic/sides.js';

const refusals: Readonly<Record<string, string>> = {
  'stale-term': 'the term is over',
  'already-voted': 'already voted in this term',
  'log-behind': "the candidate's log is older",
  'leader-alive': 'there is a leader',
  blank: 'a blank node does not vote',
  'not-a-member': 'the candidate has been removed',
};

const stepDowns: Readonly<Record<string, string>> = {
  'higher-term': 'another node has reached a higher term',
  'lost-quorum': 'no majority answers it',
  removed: 'it is no longer a voter',
  'storage-fault': 'its disk refuses writes',
  transferred: 'it has handed over',
};

/** `n1 follows`, `n1 and n2 follow` */
const they = (nodes: readonly string[], many: string, one = `${many}s`) =>
  `${list(nodes)} ${verb(nodes, one, many)}`;

const entries = ({ from, to }: Entries) =>
  from === to ? `entry ${integer(from)}` : `entries ${integer(from)} to ${integer(to)}`;

export function where(links: readonly Way[]): string {
  const sides = sidesOf(links);
  return sides ? `between ${groupList(sides)}` : `on ${waysInWords(links)}`;
}

/** `key “a”`, `keys “a”, “b”, “c” and 2 more` */
function named(noun: string, { first, more }: NameSample): string {
  const names = first.map((name) => (noun === 'Lease' ? name : `“${name}”`));
  return `${verb(first, noun, `${noun}s`)} ${list(more === 0 ? names : [...names, `${integer(more)} more`])}`;
}

function storeChange({ type, names, holder, keys, locks }: StoreEffect): string {
  const [is, s] = [verb(names.first, 'is', 'are'), verb(names.first, 's', '')];
  if (type === 'set') return `${named('Key', names)} ${is} written.`;
  if (type === 'remove') return `${named('Key', names)} ${is} deleted.`;
  if (type === 'expire') return `${named('Key', names)} expire${s}.`;
  if (type === 'unlock') return `${named('Lock', names)} ${is} free.`;
  if (type === 'lock') {
    if (!holder) return `${named('Lock', names)} change${s} hands.`;
    return `${named('Lock', names)} passes to ${holder.value ? `“${holder.value}” with ` : ''}lease ${holder.lease}.`;
  }
  const lost = [
    keys?.first.length && named('key', keys),
    locks?.first.length && named('lock', locks),
  ].filter((part) => typeof part === 'string');
  const ends = type === 'lease-expired' ? `expire${s}` : `${is} revoked`;
  return `${named('Lease', names)} ${ends}${lost.length === 0 ? '' : `, and with ${verb(names.first, 'it', 'them')} ${list(lost)}`}.`;
}

const sentences: Sentences<Statement> = {
  process: ({ nodes, what, how }) =>
    what === 'started' || what === 'crashed'
      ? `${list(nodes)} ${what}${how === null ? '' : ` (${how})`}.`
      : `${they(nodes, 'were', 'was')} ${what}.`,
  fault: ({ links, effect, owner }) =>
    `The network ${effect.type === 'cut' ? `is cut ${where(links)}` : `has a fault ${where(links)}: ${effectInWords(effect)}`}${owner === null ? '' : ` (by ${owner})`}.`,
  healed: ({ links }) => `The network is healed ${where(links)}.`,
  disconnected: ({ links }) => `The connections ${where(links)} are lost.`,
  reconnected: ({ links }) => `The connections ${where(links)} are back.`,
  timeout({ nodes, leader, cause, preVote }) {
    const asks = preVote
      ? `, and ${verb(nodes, 'asks whether it', 'ask whether they')} could win an election`
      : '';
    if (cause === 'transfer') {
      return `${they(nodes, 'are', 'is')} asked to take over, which needs no pre-vote.`;
    }
    if (cause === 'asked') return `${they(nodes, 'are', 'is')} told to campaign${asks}.`;
    if (cause === 'disconnected') {
      return `${they(nodes, 'lose')} the connection to ${leader ?? 'the leader'}${asks}.`;
    }
    return `${they(nodes, 'time')} out ${leader === null ? 'without a leader' : `waiting for ${leader}`}${asks}.`;
  },
  campaign: ({ nodes, term, afterPreVote }) =>
    `${afterPreVote ? 'A majority answers yes. ' : ''}${they(nodes, 'start')} term ${term} and ${verb(nodes, 'asks', 'ask')} for votes.`,
  vote: ({ nodes, candidate, refusal }) =>
    refusal === null
      ? `${they(nodes, 'vote')} for ${candidate}.`
      : `${they(nodes, 'refuse')} ${candidate}: ${refusals[refusal] ?? refusal}.`,
  won: ({ nodes, term, votes }) =>
    `${they(nodes, 'win')} with ${count(votes, 'vote')} and ${verb(nodes, 'leads', 'lead')} term ${term}.`,
  'not-elected': ({ nodes }) => `${they(nodes, 'are', 'is')} not elected.`,
  handover: ({ nodes, peer }) => `${they(nodes, 'hand')} leadership over to ${peer}.`,
  'stepped-down': ({ nodes, reason }) =>
    `${they(nodes, 'step')} down: ${stepDowns[reason] ?? reason}.`,
  follows: ({ nodes, leader }) => `${they(nodes, 'follow')} ${leader}.`,
  appended: (it) => `${they(it.nodes, 'append')} ${entries(it)}.`,
  stored: (it) => `${they(it.nodes, 'store')} ${entries(it)}.`,
  'caught-up': (it) => `${they(it.nodes, 'catch', 'catches')} up on ${entries(it)}.`,
  truncated: (it) => `${they(it.nodes, 'remove')} ${entries(it)}: the leader's log differs there.`,
  committed: (it) =>
    `${it.joint ? 'Majorities of the old and the new voters have' : 'A majority has'} ${entries(it)}: ${they(it.nodes, 'commit')} ${it.from === it.to ? 'it' : 'them'}.`,
  effect: ({ effect }) => storeChange(effect),
  members({ added, removed, promoted, demoted, joint }) {
    const changes = [
      [added, 'join', 'joins'],
      [promoted, 'become voters', 'becomes a voter'],
      [demoted, 'become learners', 'becomes a learner'],
      [removed, 'leave', 'leaves'],
    ] as const;
    const parts = changes
      .filter(([ids]) => ids.length > 0)
      .map(([ids, many, one]) => they(ids, many, one));
    return `${parts.join('; ')}.${joint ? ' For now, the old and the new voters decide together.' : ''}`;
  },
  'joint-ended': () => 'The joint configuration ends: the new voters decide alone.',
  'snapshot-taken': ({ nodes }) => `${they(nodes, 'take')} a snapshot.`,
  'snapshot-sending': ({ nodes, peer }) =>
    `${peer} needs entries that are no longer in the log: ${they(nodes, 'send')} a snapshot.`,
  'snapshot-installed': ({ nodes, index }) =>
    `${they(nodes, 'catch', 'catches')} up to entry ${integer(index)} with the snapshot.`,
  gap: ({ nodes, missing }) => `Missing here: ${count(missing, 'event')} of ${list(nodes)}.`,
  logged: ({ nodes, text }) => `${nodes.join(', ')}: ${text}`,
};

/** The feed of what happens, on all pages. */
export const eventWords = {
  stepDowns,
  sentences,
  refusals,
};
