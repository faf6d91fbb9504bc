import type { MessageKind } from '../../history/flights/message-kind.js';
import type { VoteState } from '../../history/timeline/ballot.js';
import type { EntryMark, LogCell } from './logs/log-cells.js';
import { integer } from '../../text/notation.js';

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

export const clusterPageWords = {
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
  latestMessages: 'Latest messages',
};
