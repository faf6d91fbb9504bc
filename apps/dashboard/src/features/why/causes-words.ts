import type { Progress } from '@quorate/contract';
import type { Cause, Refusal } from './logic/cause.js';
import type { FaultSpan } from '../../history/timeline/faults.js';
import { duration, integer } from '../../text/notation.js';
import { count, list, say, type Sentences } from '../../text/phrases.js';
import { effectInWords, waysInWords } from '../../text/faults-in-words.js';
import { eventWords, where } from '../events/words.js';
import { verdictWords } from '../../text/verdict.js';

const disks = {
  full: 'is full',
  failed: 'refuses writes',
  stalled: 'does not answer',
};

const refused: Record<Refusal, string> = {
  'change-in-progress':
    'An earlier change is not committed yet. Only one change can be in progress.',
  'no-leader': 'There is no leader, or it has not committed an entry of its own term yet.',
  'not-leader': 'The request went to a node that does not lead, and forwarding was switched off.',
  'not-bootstrapped': 'The request went to a node that belongs to no cluster.',
  'already-bootstrapped': 'The node already belongs to a cluster. Clusters are never merged.',
  'transfer-in-progress': 'The leader is handing over. Send the change to the next leader.',
  'transfer-failed': 'Only another voter that is up and has caught up can take over.',
  'configuration-changed': 'The membership changed in the meantime. Check it and try again.',
  'address-in-use': 'Another member uses this address.',
  'unknown-member': 'The cluster has no member with this id.',
  'last-voter': 'The cluster would have no voter left.',
  'peer-unreachable': 'No node answers at that address. Start the node, or correct the address.',
  'peer-mismatch': 'A different node answers at that address.',
  'cluster-mismatch':
    'The node belongs to another cluster. Empty its volume before it joins this one.',
  removed: 'The request went to a node that is no longer a member.',
  'older-member': 'A member runs an older version that does not support this change.',
  'storage-fault': 'The request went to a node whose disk refuses writes.',
  overloaded: 'The leader is overloaded. Try again later.',
  deadline: 'It was not committed in time, because no quorum of the voters answered.',
};

const missing = ({ id, match, lastContactMs }: Progress): string =>
  `${id} has up to ${integer(match)}` +
  (lastContactMs === null ? '' : ` (last contact ${duration(lastContactMs)} ago)`);

const entries = (number: number): string => count(number, 'entry', 'entries');

/** As `n2 leads term 4`, or `n2 leads term 4 after n1`. */
const won = (it: { winner: string; term: number; before: string | null }): string =>
  it.before === null || it.before === it.winner
    ? `${it.winner} won term ${it.term}`
    : `${it.winner} won term ${it.term} after ${it.before}`;

const old = (it: { before: string | null }): string => it.before ?? 'the leader';

/** A sentence for each cause. */
export const causes: Sentences<Cause> = {
  // The verdict
  headline: ({ headline }) => say(verdictWords.headlines, headline),
  reason: ({ reason }) => say(verdictWords.reasons, reason),
  tolerates: ({ failures }) => `The cluster tolerates ${verdictWords.voters(failures)}.`,
  'other-faults': ({ faults }) =>
    `${count(faults, 'injected fault is', 'injected faults are')} in force.`,
  stalled: ({ node, ms }) =>
    `The process of ${node} was blocked for ${duration(ms)}, longer than an election timeout.`,
  'log-behind': ({ candidate, refusers, term }) =>
    `${list(refusers)} refused ${candidate} in term ${term}: the log of ${candidate} lacks entries that may be committed. A node with a newer log has to win.`,
  'split-vote': ({ candidates, term }) =>
    `The votes of term ${term} were split between ${list(candidates)}: no candidate got a quorum. Election timeouts are random, so the next attempt will probably succeed.`,
  'terms-rising': ({ from, to, ms }) =>
    `Terms ${from} to ${to} began within ${duration(ms)}, and no candidate won.`,
  'leader-alive': ({ candidate, refusers }) =>
    `${list(refusers)} refused ${candidate}: they had a leader.`,

  // Change
  'no-change': () => 'This page has seen no election.',
  first: (it) => `${won(it)}: the first election in the history of this page.`,
  transfer: (it) => `${won(it)}, because ${old(it)} handed over to it on request.`,
  asked: (it) => `${won(it)}, because a request forced the election.`,
  process: (it) =>
    `${won(it)}, because the process of ${old(it)} ${it.what === 'crashed' ? it.what : `was ${it.what}`}${it.how === null ? '' : ` (${it.how})`}.`,
  'stepped-down': (it) =>
    `${won(it)}, because ${old(it)} stepped down: ${eventWords.stepDowns[it.reason] ?? it.reason}.`,
  'cut-off': (it) => `${won(it)}, because of injected faults ${where(it.links)}${by(it.faults)}.`,
  'loop-stall': (it) =>
    `${won(it)}, because the process of ${old(it)} was blocked for ${duration(it.ms)}.`,
  'connection-closed': (it) =>
    `${won(it)}, because the connection to ${old(it)} closed, for an unknown reason.`,
  silence: (it) =>
    `${won(it)}, because no heartbeat from ${old(it)} arrived within an election timeout` +
    `${it.electionMs === null ? '' : ` (${it.electionMs[0]} to ${it.electionMs[1]} ms)`}, for an unknown reason.`,

  // Behind
  'unknown-node': ({ node }) => `There is no node ${node}.`,
  'not-behind': ({ node }) => `${node} is not behind: it has applied every committed entry.`,
  'not-a-member': ({ node }) =>
    `${node} is not a member of this cluster, so it receives no entries.`,
  'leader-missing': ({ node }) => `There is no leader to send entries to ${node}.`,
  'link-faults': ({ node, leader, faults }) =>
    `${count(faults.length, 'injected fault')} between ${leader} and ${node}: ${list(faults.map(({ effect, ways }) => `${waysInWords(ways)} ${effectInWords(effect)}`))}.`,
  'not-connected': ({ node, leader, error }) =>
    `${leader} has no connection to ${node}${error === '' ? '' : `: ${error}`}.`,
  snapshot: ({ node, leader, transfer }) =>
    `${node} needs entries that ${leader} has already compacted, so it receives a snapshot` +
    (transfer === null
      ? '.'
      : ` at index ${integer(transfer.index)}: ${percent(transfer.receivedBytes, transfer.bytes)} is received.`),
  conflict: ({ node, leader, next }) =>
    `The log of ${node} differs from that of ${leader}, which is looking for the last entry they share; it is at ${integer(next)} now.`,
  'disk-refuses': ({ node, fault }) => `The disk of ${node} ${disks[fault]}.`,
  'disk-slow': ({ node, unsynced, syncMs }) =>
    `The disk of ${node} is slow: an fsync takes up to ${duration(syncMs)}, and ${entries(unsynced)} wait for it.`,
  stalls: ({ node, ms }) =>
    `The process of ${node} is blocked for up to ${duration(ms)} at a time.`,
  'just-started': ({ node, ms, missing: lacking }) =>
    `${node} started ${duration(ms)} ago and is catching up: ${entries(lacking)} to go.`,
  applying: ({ node, unapplied }) =>
    `${node} has all committed entries and still has to apply ${entries(unapplied)}.`,
  'catching-up': ({ node, leader, missing: lacking, inflight }) =>
    `${node} lacks ${entries(lacking)}; ${leader} is sending them (${count(inflight, 'message')} in flight).`,

  // Pending
  'nothing-pending': () => 'No write is pending: every entry of the leader is committed.',
  'no-leader-to-commit': ({ index }) =>
    index === null
      ? 'There is no leader, so no write is accepted.'
      : `There is no leader with a quorum. Entry ${integer(index)} waits for one, and is lost if the next leader does not have it.`,
  'not-in-log': ({ index, leader, last }) =>
    `The log of ${leader} ends at ${integer(last)}: entry ${integer(index)} was never accepted, or was lost with an earlier leader before it was committed.`,
  acknowledgements: ({ index, leader, have, quorum, missing: behind }) =>
    `${have} of the ${quorum} voters needed have entry ${integer(index)}; ${leader} is waiting: ${list(behind.map(missing))}.`,
  'leader-disk': ({ index, leader, durable }) =>
    `${leader} has stored only up to ${integer(durable)} on its own disk. It counts itself for entry ${integer(index)} after that write.`,
  joint: ({ index }) =>
    `Two configurations are active: entry ${integer(index)} needs a majority of the old voters too.`,
  'older-term': ({ index, leader, term }) =>
    `A quorum has entry ${integer(index)}, but ${leader} may commit it only together with an entry of its own term ${term}.`,
  'apply-queue': ({ index, node, applied }) =>
    `It is committed; ${node} has applied up to ${integer(applied)} and will apply ${integer(index)} soon.`,
  done: ({ index, applied, heard }) =>
    `Entry ${integer(index)} is not pending: it is committed, and applied on ${applied.length} of ${count(heard, 'node')} that answer.`,

  // Refused
  refused: ({ code }) => refused[code],
  'waits-for-change': ({ index, missing: behind }) =>
    `The change at index ${integer(index)} is not committed yet. Only one change can be in progress.` +
    (behind.length === 0
      ? ''
      : ` ${list(behind)} ${behind.length === 1 ? 'has' : 'have'} not acknowledged it.`),
};

/** ` (by ann)` */
function by(faults: readonly FaultSpan[]): string {
  const owners = new Set(faults.flatMap(({ owner }) => owner ?? []));
  return owners.size === 0 ? '' : ` (by ${list([...owners])})`;
}

const percent = (part: number, whole: number): string =>
  whole === 0 ? '0 %' : `${Math.floor((part / whole) * 100)} %`;
