// The sentences that say what a move of a puzzle has caused.

import type { Message } from '@quorate/raft';
import type { SentMessage } from '../cluster/links.js';
import type { NodeEvent } from '../cluster/simulation.js';
import { nameOfWrite } from '../lessons/picture/write-name.js';
import type { Call, NodeAction } from './board.js';
import type { PuzzleCluster } from './puzzle.js';

export type Cause =
  | { readonly action: NodeAction; readonly node: string }
  | ({ readonly action: 'deliver' | 'copy' | 'drop'; readonly label: string } & SentMessage);

export interface NodeState {
  readonly role: string;
  readonly term: number;
  readonly commitIndex: number;
  /** The term and the value of each entry. */
  readonly log: readonly { readonly term: number; readonly value: string | null }[];
}

export interface Snapshot {
  /** A node that is down is missing. */
  readonly nodes: Readonly<Record<string, NodeState>>;
  readonly calls: readonly Call[];
}

export function snapshotOf(cluster: PuzzleCluster): Snapshot {
  const nodes: Record<string, NodeState> = {};
  for (const { id } of cluster.machines) {
    const status = cluster.status(id);
    if (status === undefined) continue;
    const log = cluster
      .log(id)
      .map((entry) => ({ term: entry.term, value: nameOfWrite(entry) ?? null }));
    nodes[id] = { role: status.role, term: status.term, commitIndex: status.commitIndex, log };
  }
  return { nodes, calls: structuredClone(cluster.clients.calls) };
}

export interface Step {
  readonly cause: Cause;
  readonly before: Snapshot;
  readonly after: Snapshot;
  readonly events: readonly NodeEvent[];
  readonly sent: readonly SentMessage[];
}

export function storyOf({ cause, before, after, events, sent }: Step): string[] {
  const effects = [
    ...events.flatMap((event) => eventSentence(event) ?? []),
    ...sent.flatMap((answer) => refusalSentence(answer, cause) ?? []),
    ...Object.entries(after.nodes).flatMap(([id, node]) =>
      logSentences(id, before.nodes[id], node),
    ),
    ...after.calls.flatMap((call, at) => callSentence(call, before.calls[at]) ?? []),
  ];
  if (cause.action === 'deliver' && effects.length > 0) return effects;
  if (cause.action === 'write') {
    const busy = Object.keys(after.nodes).filter(
      (id) => id !== cause.node && !sent.some(({ to }) => to === id),
    );
    effects.push(
      ...busy.map((id) => `${id} gets the entry after it has replied to an earlier message.`),
    );
  }
  if (cause.action === 'restart' || cause.action === 'deliver') {
    effects.push(...sent.flatMap((request) => requestSentence(request, cause) ?? []));
  }
  if (cause.action === 'read' && effects.length === 0) {
    effects.push(`${cause.node} waits until a majority confirms that it still leads.`);
  }
  return [causeSentence(cause, after), ...effects];
}

function requestSentence({ from, to, message }: SentMessage, cause: Cause): string | null {
  if (message.type === 'vote-request') return `${from} asks ${to} for its vote again.`;
  if (message.type !== 'append-request') return null;
  if (message.entries.length > 0) return `${from} sends ${to} ${rangeOf(message)}.`;
  if (cause.action === 'deliver' && cause.message.type === 'append-response') {
    return `${from} sends ${to} its commit index.`;
  }
  return `${from} is not sure that ${to} has entry ${message.prevIndex}, so it asks. After a no, it sends what is missing.`;
}

function rangeOf({ prevIndex, entries: { length } }: Message & { type: 'append-request' }): string {
  return length === 1
    ? `entry ${prevIndex + 1}`
    : `entries ${prevIndex + 1} to ${prevIndex + length}`;
}

export function causeSentence(cause: Cause, after: Snapshot): string {
  switch (cause.action) {
    case 'timer':
      return `The election timer of ${cause.node} expires.`;
    case 'heartbeat':
      return `${cause.node} sends heartbeats.`;
    case 'write':
      return `A client sends a write to ${cause.node}.`;
    case 'read':
      return `A client asks ${cause.node} for the value.`;
    case 'crash':
      return `${cause.node} crashes. The messages from and to it are lost.`;
    case 'restart':
      return `${cause.node} restarts from its disk, as a follower.`;
    case 'drop':
      return `The message from ${cause.from} to ${cause.to} is lost.`;
    case 'copy':
    case 'deliver':
      return arrivalSentence(cause, after.nodes[cause.to]);
  }
}

/** For a message that has changed no vote, role or log. */
function arrivalSentence(
  { from, to, message }: SentMessage,
  receiver: NodeState | undefined,
): string {
  if (message.type === 'heartbeat' || message.type === 'append-request') {
    return `${to} hears from ${from}, and replies.`;
  }
  if (message.type === 'append-response' && message.match !== null) {
    const reason = whyNoCommit(receiver, message.term, message.match);
    return `${to} hears that ${from} has the entries up to ${message.match}. That commits nothing new: ${reason}.`;
  }
  return `${to} gets the reply from ${from}.`;
}

function whyNoCommit(node: NodeState | undefined, term: number, index: number): string {
  if (node?.role !== 'leader' || node.term !== term) return `it no longer leads term ${term}`;
  if (index <= node.commitIndex) return `entry ${index} is already committed`;
  if (node.log[index - 1]?.term === term) return `it knows of no majority for entry ${index} yet`;
  return `entry ${index} is from an old term, and a leader counts copies only for entries of its own term`;
}

const voteRefusals: Readonly<Record<string, string>> = {
  'stale-term': 'that term is over',
  'already-voted': 'it has already voted in this term',
  'log-behind': 'its own log is newer',
  'leader-alive':
    'a leader ignores candidates, whatever their term. That is an addition to figure 2, from §6 of the paper',
};

function eventSentence(event: NodeEvent): string | null {
  const { node } = event;
  switch (event.type) {
    case 'election-started':
      return `${node} becomes a candidate in term ${event.term}, votes for itself, and needs ${event.votesNeeded} votes.`;
    case 'vote-cast':
      return event.refusal === null
        ? `${node} votes for ${event.candidate} in term ${event.term}.`
        : `${node} denies its vote to ${event.candidate}: ${voteRefusals[event.refusal] ?? event.refusal}.`;
    case 'vote-received':
      if (event.from === node) return null;
      return `${node} gets a ${event.refusal === null ? 'yes' : 'no'} from ${event.from}, and has ${event.tally} of the ${event.votesNeeded} votes that it needs.`;
    case 'election-won':
      return `${node} is the leader of term ${event.term}.`;
    case 'stepped-down':
      return `${node} sees a higher term, and stops leading.`;
    case 'log-truncated':
      return `${node} deletes its log from entry ${event.from} on, because the leader’s log differs there.`;
    case 'append-rejected':
      return `${node} goes back, and sends ${event.peer} its log from entry ${event.next} on.`;
    default:
      return null;
  }
}

function refusalSentence({ from, to, message }: SentMessage, cause: Cause): string | null {
  if (cause.action !== 'deliver') return null;
  if (message.type !== 'append-response' && message.type !== 'heartbeat-response') return null;
  if (message.term > cause.message.term) {
    return `${from} rejects ${to}, because it is already in term ${message.term}.`;
  }
  if (message.type === 'heartbeat-response' || message.match !== null) return null;
  return `${from} says no, because its log lacks entry ${message.rejectedIndex} of ${to}.`;
}

export function logSentences(
  id: string,
  before: NodeState | undefined,
  after: NodeState,
): string[] {
  if (before === undefined) return [];
  const added = after.log.flatMap(({ term }, at) =>
    term === before.log[at]?.term ? [] : entryName(after.log, at + 1),
  );
  const sentences = added.length > 0 ? [`${id} stores ${added.join(' and ')}.`] : [];
  if (after.commitIndex > before.commitIndex) {
    sentences.push(`${id} commits up to entry ${after.commitIndex}.`);
  }
  return sentences;
}

function entryName(log: NodeState['log'], index: number): string {
  const value = log[index - 1]?.value;
  return `entry ${index} (${value ? `“${value}”` : 'no-op'})`;
}

export function callSentence(
  { type, node, value, state }: Call,
  before: Call | undefined,
): string | null {
  if (state === (before?.state ?? 'waiting')) return null;
  if (state === 'overwritten') {
    return `${node} reports to its client that “${value}” was overwritten.`;
  }
  if (state === 'unanswered') {
    if (type === 'read') return `The read at ${node} ends without a result.`;
    return `The client of “${value}” gets no response. For all it knows, the write may still commit.`;
  }
  if (type === 'write') return `${node} acknowledges “${value}” to its client.`;
  return `${node} responds to the read with ${value ? `“${value}”` : 'no value'}.`;
}

/** What a message says, in a few words. @param state of the nodes when it was sent */
export function labelOf({ from, message }: SentMessage, state: Snapshot): string {
  return `Term ${message.term}: ${contentOf(message, state.nodes[from]?.log ?? [])}`;
}

function contentOf(message: Message, log: NodeState['log']): string {
  switch (message.type) {
    case 'vote-request':
      return `vote for me? My last entry is ${message.lastIndex}, of term ${message.lastTerm}`;
    case 'vote-response':
      return message.refusal === null ? 'yes, I vote for you' : 'no, vote denied';
    case 'append-request': {
      const { prevIndex, entries } = message;
      if (entries.length === 0) return `do you have entry ${prevIndex}?`;
      if (entries.length === 1) return `store ${entryName(log, prevIndex + 1)}`;
      return `store ${rangeOf(message)}`;
    }
    case 'append-response':
      return message.match === null ? 'no, not stored' : `stored up to entry ${message.match}`;
    case 'heartbeat':
      return 'heartbeat';
    case 'heartbeat-response':
      return 'heartbeat reply';
    default:
      return message.type;
  }
}
