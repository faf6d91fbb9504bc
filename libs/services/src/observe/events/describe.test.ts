import { expect, it } from 'vitest';
import { describe as describeEvent, type DescribedEvent } from './describe.js';

const member = { incarnation: 'x', promote: false, attributes: {} } as const;
const configuration = {
  index: 5,
  members: [
    { ...member, id: 'n1', address: '127.0.0.1:9000', role: 'voter' },
    { ...member, id: 'n2', address: '127.0.0.1:9001', role: 'learner' },
  ],
  outgoing: null,
} as const;
const joint = { ...configuration, outgoing: configuration.members } as const;

const fault = {
  id: 'f1',
  peer: 'n2',
  direction: 'both',
  effect: { type: 'cut' },
  owner: 'ann',
  ttlMs: 30_000,
} as const;

const descriptions: readonly [DescribedEvent, string][] = [
  [
    { type: 'refused-as-copy', peer: 'n1', reason: 'this is a copy' },
    'rejected by n1: this is a copy',
  ],
  [
    { type: 'address-recorded', peer: 'n2', before: '10.0.0.2:9000', address: '10.0.0.9:9000' },
    'changed the address of n2 from 10.0.0.2:9000 to 10.0.0.9:9000',
  ],
  [
    { type: 'address-differs', recorded: '127.0.0.1:9000', own: '10.0.0.1:9000' },
    'the cluster has recorded this node at 127.0.0.1:9000, but its own address is 10.0.0.1:9000',
  ],
  [{ type: 'role-changed', role: 'follower', term: 1 }, 'entering follower state, term 1'],
  [{ type: 'role-changed', role: 'candidate', term: 2 }, 'entering candidate state, term 2'],
  [{ type: 'role-changed', role: 'leader', term: 2 }, 'entering leader state, term 2'],
  [
    { type: 'election-timeout', term: 1, lastLeader: 'n1', cause: 'timeout' },
    'heartbeat timeout reached, starting election, last leader n1, term 1',
  ],
  [
    { type: 'election-started', term: 2, preVote: false, votesNeeded: 2 },
    'started election, term 2, votes needed 2',
  ],
  [
    {
      type: 'vote-received',
      from: 'n3',
      term: 2,
      preVote: false,
      refusal: null,
      tally: 2,
      votesNeeded: 2,
    },
    'vote granted from n3, term 2, tally 2 of 2',
  ],
  [
    { type: 'vote-cast', candidate: 'n2', term: 2, preVote: true, refusal: 'leader-alive' },
    'refused pre-vote to n2, term 2: the voter hears from a leader',
  ],
  [
    { type: 'election-won', term: 2, tally: 2 },
    'election won, term 2, tally 2: this node became leader',
  ],
  [
    { type: 'configuration-changed', configuration, committed: false },
    'updating configuration, index 5: voter n1; learner n2',
  ],
  [
    { type: 'configuration-changed', configuration: joint, committed: true },
    'configuration committed, index 5: voter n1; learner n2, together with the outgoing voter n1; learner n2',
  ],
  [
    { type: 'removed', index: 5 },
    'removed from the cluster by configuration 5: inactive until it is added again',
  ],
  [
    { type: 'replication-started', peer: 'n2', next: 6 },
    'added peer n2, starting replication, next 6',
  ],
  [
    { type: 'storage-fault', fault: 'stalled' },
    'the disk does not complete writes: this node rejects writes until the disk recovers',
  ],
  [{ type: 'disk-stalled', ms: 2000.4 }, 'the disk has completed no write for 2000 ms'],
  [
    { type: 'log-older-than-snapshot', logTerm: 3, index: 9, term: 7 },
    'the log is older (term 3) than the latest snapshot (entry 9, term 7), and now continues from the snapshot. This is harmless after a crash of an earlier version. If the log was restored from an older copy and the other members have a leader, empty the volume and join this node again',
  ],
  [
    { type: 'reconfigured', timing: { electionMs: [200, 400] }, limits: { maxInflight: 4 } },
    'settings changed: timing.electionMs 200,400, limits.maxInflight 4',
  ],
  [
    { type: 'autopilot-removed', peer: 'n3', silentMs: 60_400 },
    'removed n3, which had not responded for 60 s',
  ],
  [
    { ...fault, type: 'fault-injected', direction: 'out' },
    'fault f1 of ann started: for 30 s, messages to n2 are dropped',
  ],
  [
    { ...fault, type: 'fault-injected', effect: { type: 'loss', chance: 0.25 } },
    'fault f1 of ann started: for 30 s, messages to and from n2 are dropped with a probability of 25 %',
  ],
  [
    { ...fault, type: 'fault-injected', effect: { type: 'flap', cutMs: 200, wholeMs: 800 } },
    'fault f1 of ann started: for 30 s, messages to and from n2 are dropped for 200 ms and delivered for 800 ms alternately',
  ],
  [
    { ...fault, type: 'fault-healed', why: 'healed' },
    'fault f1 of ann healed: messages to and from n2 are no longer dropped',
  ],
  [
    { ...fault, type: 'fault-healed', why: 'expired', effect: { type: 'delay', ms: 300 } },
    'fault f1 of ann expired: messages to and from n2 are no longer delayed',
  ],
  [
    { type: 'append-rejected', peer: 'n2', next: 1 },
    'append rejected by n2, sending older entries, next 1',
  ],
  [
    { type: 'progress-changed', peer: 'n2', state: 'replicate', next: 7 },
    'pipelining replication to n2, next 7',
  ],
  [{ type: 'session-opened', session: 7, open: 2 }, 'session 7 opened, 2 open'],
  [{ type: 'session-closed', session: 7, open: 1 }, 'session 7 closed, 1 open'],
  [{ type: 'sessions-expired', expired: 2, open: 0 }, 'sessions expired: 2, 0 open'],
  [
    { type: 'snapshot-sending', peer: 'n2', index: 9, bytes: 20 },
    'sending the snapshot at index 9 to n2 (20 bytes): it needs entries that are compacted',
  ],
  [
    { type: 'log-read-failed', peer: 'n2', index: 7, error: 'EIO' },
    'cannot read entry 7 for n2: EIO',
  ],
  [
    { type: 'log-compacted', upTo: 4200 },
    'compacted log up to 4200: a snapshot covers these entries',
  ],
  [
    { type: 'snapshot-taken', index: 9, term: 2, bytes: 20, durationMs: 1.4 },
    'snapshot taken at index 9, 20 bytes in 1 ms',
  ],
  [
    { type: 'snapshot-failed', attempt: 'take', error: 'no space left' },
    'could not take a snapshot, will retry: no space left',
  ],
];

it.each(descriptions)('%o is described as "%s"', (event, text) => {
  expect(describeEvent(event).text).toBe(text);
});

it('a full disk is logged as an error, and a leader that steps down as a warning', () => {
  expect(describeEvent({ type: 'storage-fault', fault: 'full' }).level).toBe('error');
  expect(describeEvent({ type: 'stepped-down', term: 2, reason: 'lost-quorum' }).level).toBe(
    'warn',
  );
});

it.each<DescribedEvent>([
  { type: 'election-timeout', term: 0, lastLeader: null, cause: 'timeout' },
  { type: 'append-rejected', peer: 'n2', next: 1 },
  { type: 'stepped-down', term: 2, reason: 'transferred' },
])('$type is no warning in a healthy start or restart', (event) => {
  expect(describeEvent(event).level).toBe('info');
});

it.each<DescribedEvent>([
  { type: 'session-opened', session: 7, open: 2 },
  { type: 'session-closed', session: 7, open: 1 },
  { type: 'sessions-expired', expired: 2, open: 0 },
])('$type is logged at the level debug', (event) => {
  expect(describeEvent(event).level).toBe('debug');
});

it('a leader that cannot write names the thread pool as a possible cause beside the disk', () => {
  const { text } = describeEvent({ type: 'stepped-down', term: 2, reason: 'storage-fault' });
  expect(text).toMatch(/disk.*thread pool/);
});
