import type { Outcome } from '../../history/flights/flight.js';
import type { MessageKind } from '../../history/flights/message-kind.js';
import type { VoteState } from '../../history/timeline/ballot.js';
import type { EntryMark, LogCell } from './logs/log-cells.js';
import { integer } from '../../i18n/notation.js';
import { count } from '../../i18n/phrases.js';

/** The names of the paper and the thesis, as in the lessons. */
const kinds: Record<MessageKind, string> = {
  'pre-vote': 'Pre-vote',
  vote: 'RequestVote',
  append: 'AppendEntries',
  heartbeat: 'Heartbeat',
  snapshot: 'InstallSnapshot',
  'timeout-now': 'TimeoutNow',
  propose: 'Propose',
  read: 'Read',
  membership: 'Membership',
};

const outcomes: Record<Outcome, string> = {
  flying: 'in flight',
  arrived: 'arrived',
  lost: 'lost',
  unreported: 'arrival not reported',
};

const votes: Record<VoteState, string> = {
  granted: 'granted',
  refused: 'refused',
  coming: 'cast, in flight',
  open: 'not cast yet',
};

const cells: Record<LogCell, string> = {
  applied: 'committed and applied',
  committed: 'committed, not applied yet',
  uncommitted: 'not committed',
  conflicting: 'conflicts with the leader’s, will be removed',
  missing: 'missing',
  compacted: 'in the snapshot',
  unwritten: 'not written yet',
};

const marks: Record<NonNullable<EntryMark>, string> = {
  configuration: 'a membership configuration',
  session: 'the leader’s clock, sessions and renewed leases, folded',
  joint: 'a joint configuration of old and new members',
  'no-op': 'the empty entry that begins a leader’s term',
};

export const clusterPage = {
  controls: 'Change the cluster',
  selected: 'Selected node',
  details: 'Show all details',
  hint: 'Click a node to select it, or a message or entry to see its details.',
  simulationHint:
    'Click a message to read or drop it, or the timer around a node to let it run out.',
  node: (id: string, role: string, term: number | null) =>
    `${id}, ${role}${term === null ? '' : `, term ${term}`}`,
  term: (term: number) => `term ${term}`,
  commit: (index: number) => `commit ${integer(index)}`,
  votedFor: (node: string) => `voted for ${node}`,
  timeLeft: (ms: number) => `${integer(ms)} ms left`,
  messages: 'Messages',
  drop: (message: string) => `Drop: ${message}`,
  expire: (node: string) => `Let the timer of ${node} run out`,
  /** On messages that move slowly. */
  labels: { vote: 'vote?', preVote: 'pre-vote?', yes: '✓ yes', no: 'no' },
  joint: {
    title: 'Joint configuration: both majorities are needed',
    old: 'Old',
    new: 'New',
    stored: (index: number, stored: number, voters: number, isMajority: boolean) =>
      `#${index} on ${stored} of ${voters}: ${isMajority ? 'a' : 'no'} majority`,
  },
  ring: 'Nodes and the messages between them',
  link: (from: string, to: string) => `Link between ${from} and ${to}`,
  ballot: (preVote: boolean, granted: number, needed: number) =>
    `${preVote ? 'Pre-votes' : 'Votes'}: ${granted} of ${needed} needed`,
  votes,
  kinds,
  /** `RequestVote`, `RequestVote granted`, `AppendEntries rejected`; @param positive null for a request */
  messageName(kind: MessageKind | null, type: string, positive: boolean | null): string {
    const name = kind === null ? `Other (${type})` : kinds[kind];
    if (positive === null) return name;
    const isVote = kind === 'vote' || kind === 'pre-vote';
    if (positive) return `${name} ${isVote ? 'granted' : 'accepted'}`;
    return `${name} ${isVote ? 'refused' : 'rejected'}`;
  },
  outcomes,
  log: {
    title: 'Logs',
    follow: 'Follow latest',
    more: 'Signs and earlier entries',
    scroll: 'Last index shown',
    snapshot: (index: number) => `snapshot 1–${integer(index)}`,
    behind: (entries: number) => `${integer(entries)} behind`,
    shortMarks: { configuration: '⚙ config', joint: '⚙ joint', 'no-op': 'no-op', session: '◷' },
    legend: {
      committed: 'committed',
      term: 'number and colour: the term of the entry',
      match: 'the leader knows that the log matches up to here',
      next: 'the leader sends this entry next',
    },
    jump: 'Go to index',
    region: 'The logs of all nodes. Arrow keys move, Enter opens the entry.',
    cells,
    marks,
    cell: (node: string, index: number, term: number | null, state: LogCell) =>
      `${node}, entry ${integer(index)}${term === null ? '' : `, term ${term}`}: ${cells[state]}`,
  },
  message: {
    gone: 'This message is no longer in the history of this page.',
    sent: 'Sent',
    received: 'Received',
    took: 'Latency',
    outcome: 'Result',
    lost: (side: 'out' | 'in', reason: string) =>
      `lost on the ${side === 'out' ? 'sender’s' : 'receiver’s'} side: ${reason}`,
    unwatched: 'not traced',
    answers: 'Answers',
    answer: 'Answer',
    entries: (from: number, to: number, bytes: number) =>
      `${integer(from)}…${integer(to)}, ${integer(bytes)} bytes`,
    fields: 'Fields',
    show: 'Go to this moment',
  },
  entry: {
    gone: (node: string, index: number) => `${node} has no entry ${integer(index)} in its log.`,
    title: (node: string, index: number) => `Entry ${integer(index)} of ${node}`,
    term: 'Term',
    state: 'State',
    type: 'Type',
    types: {
      command: 'command',
      'no-op': 'no-op',
      configuration: 'configuration',
      session: 'session',
    },
    operation: 'Operation',
    operations: { set: 'set', remove: 'remove', 'remove-prefix': 'remove prefix' },
    key: 'Key',
    value: 'Value',
    bytes: 'Bytes',
    binary: 'not text',
    reading: 'Reading the entry…',
    past: 'Go back to live to read its content.',
    times: 'When each node stored it',
    columns: {
      node: 'Node',
      appended: 'Appended',
      durable: 'On disk',
      committed: 'Committed',
      applied: 'Applied',
    },
    before: 'No times are known: the nodes stored it before this page was opened.',
    after: (ms: string) => `+${ms} ms`,
    timesFrom: 'Times count from the first append.',
  },
  inspect: {
    faults: 'Inject a fault…',
    quiet: 'No messages.',
    way: (from: string, to: string, rate: number) =>
      `${from} → ${to}: ${count(rate, 'message')} per second`,
    latest: 'Latest messages',
  },
};
