import type { Entry, NodeId } from '@quorate/raft';
import { decodeConfiguration } from '@quorate/raft/internals';
import type { RuleName } from '../oracles/rules.js';
import {
  type LogEntry,
  logEntryOf,
  type NodeState,
  type Step,
  type Violation,
  voterGroupsOf,
} from './node-states.js';

/** What the invariants need to know about the past of an execution. */
export interface History {
  /** By term. */
  readonly leaders: Record<number, NodeId>;
  /** By index, each with the term in which it was committed. */
  readonly committed: (LogEntry & { readonly inTerm: number })[];
  /** The voter groups that may have committed the last entry. */
  quorums: readonly NodeState['voterGroups'][];
  /** By the node's position: the highest commit index of the cluster when each of its open reads began. */
  reads: readonly (readonly number[])[];
  violation: Violation | null;
}

export function firstHistory(nodes: readonly NodeState[]): History {
  const committed = (nodes[0]?.log ?? []).map((entry) => ({
    term: 0,
    text: '',
    ...entry,
    inTerm: 1,
  }));
  return { leaders: {}, committed, quorums: [], reads: nodes.map(() => []), violation: null };
}

/** The history after a step, with the first invariant that the step violates. */
export function afterStep(past: History, step: Step): History {
  const history = { ...past, leaders: { ...past.leaders }, committed: [...past.committed] };
  const { before, after, output } = step;
  const { name, term } = after;
  const { leaders, committed } = history;
  const violate = (rule: RuleName, detail: string) => (history.violation ??= { rule, detail });

  if (after.role === 'leader' && (leaders[term] ??= name) !== name) {
    violate('electionSafety', `${leaders[term]} and ${name} have both led term ${term}`);
  }
  if (after.role === 'leader' && before.role === 'leader' && before.term === term) {
    const lost = before.log.findIndex((entry, index) => entry && !has(after, index, entry));
    if (lost >= 0) violate('leaderAppendOnly', `${name} has lost its entry ${lost}`);
    const [old = [], next = [], ...joint] = [...before.voterGroups, ...after.voterGroups];
    const changed = [...old, ...next].filter((id) => old.includes(id) !== next.includes(id));
    if (joint.length === 0 && changed.length > 1) {
      violate(
        'majoritiesOverlap',
        `${name} changes ${changed.join(' and ')} without joint consensus`,
      );
    }
  }
  for (const entry of output.committed) {
    const { index } = entry;
    const logEntry = logEntryOf(entry);
    const { text } = logEntry;
    if (index === committed.length) {
      committed.push({ ...logEntry, inTerm: term });
      history.quorums = quorumsOf(entry, step);
    }
    if (committed[index]?.text === text) continue;
    violate(
      'stateMachineSafety',
      `${name} applies ${text} at ${index}, not ${committed[index]?.text}`,
    );
  }
  for (const snapshot of output.restored) {
    if (committed[snapshot.index]?.term === snapshot.term) continue;
    violate('stateMachineSafety', `${name} restores the uncommitted entry ${snapshot.index}`);
  }
  // A compacted entry is a committed one.
  const last = after.log
    .map((entry, at) => entry ?? committed[at])
    .findLast((entry) => entry?.voters);
  if (last?.voters !== after.configuration) {
    violate('lastConfiguration', `${name} uses ${after.configuration}, not ${last?.text}`);
  }

  // A leader responds to its reads in order. It rejects all when it steps down, and forgets them in a crash.
  const reads = [...(past.reads[after.at] ?? [])];
  if (step.action.kind === 'reads') reads.push(committed.length - 1);
  for (const answer of output.answers) {
    if (answer.type !== 'readable') continue;
    const needed = reads.shift() ?? 0;
    if (answer.index >= needed) continue;
    const detail = `${name} reads at index ${answer.index}, but ${needed} was committed before the read began`;
    violate('linearizable', detail);
  }
  history.reads = past.reads.with(after.at, after.role === 'leader' ? reads : []);
  return history;
}

/** A configuration needs its own quorum. Other entries may be committed before or after a change in the same step. */
function quorumsOf({ type, data }: Entry, { before, after }: Step): History['quorums'] {
  if (type === 'configuration') return [voterGroupsOf(decodeConfiguration(data))];
  const isSame = String(before.voterGroups) === String(after.voterGroups);
  return isSame ? [after.voterGroups] : [before.voterGroups, after.voterGroups];
}

/** The first invariant that a state of the cluster violates. */
export function checkState(nodes: readonly NodeState[], history: History): Violation | null {
  return checkDurable(nodes, history) ?? checkLeaders(nodes, history) ?? checkLogs(nodes);
}

/** By log matching, a node that has the last committed entry has all earlier ones. */
function checkDurable(nodes: readonly NodeState[], { committed, quorums }: History) {
  const last = committed.length - 1;
  const holders = nodes
    .filter(
      (node) => node.snapshotIndex >= last || node.storedLog[last]?.text === committed[last]?.text,
    )
    .map(({ name }) => name);
  const hasMajority = (group: readonly NodeId[]) =>
    2 * group.filter((id) => holders.includes(id)).length > group.length;
  if (quorums.length === 0 || quorums.some((groups) => groups.every(hasMajority))) return null;
  const detail = `entry ${last} is committed, but on the disks of [${holders.join(', ')}] only`;
  return { rule: 'majorityCommit', detail } as const;
}

function checkLeaders(nodes: readonly NodeState[], { committed }: History) {
  for (const node of nodes) {
    if (node.role !== 'leader') continue;
    const index = committed.findIndex(
      (entry, at) => entry.inTerm <= node.term && !has(node, at, entry),
    );
    if (index < 0) continue;
    const detail = `${node.name} leads term ${node.term} without the committed entry ${index}`;
    return { rule: 'leaderCompleteness', detail } as const;
  }
  return null;
}

function checkLogs(nodes: readonly NodeState[]) {
  for (const a of nodes) {
    for (const b of nodes.slice(0, a.at)) {
      const last = a.log.findLastIndex((entry, at) => entry && entry.term === b.log[at]?.term);
      const index = a.log.findIndex((entry, at) => entry && at <= last && !has(b, at, entry));
      if (index < 0) continue;
      const detail = `${b.name} and ${a.name} have the same term at ${last}, but differ at ${index}`;
      return { rule: 'logMatching', detail } as const;
    }
  }
  return null;
}

/** A compacted entry counts as present. The check of restored snapshots covers it. */
function has({ log }: NodeState, index: number, { text }: LogEntry): boolean {
  return index < log.length && (log[index]?.text ?? text) === text;
}
