import type { TraceRecord } from '@quorate/contract';
import type { MessageType } from '@quorate/raft';
import type { NodeChange } from '../protocol.js';
import type { Run, WatchedMachine } from './run.js';

/** The longest time that a step waits for a change, ms. */
const longestStepMs = 10_000;

/**
 * Runs until something happens that a visitor can see. Most events only set or cancel a timer.
 * @returns what has happened, causes first
 */
export async function step(run: Run): Promise<NodeChange[]> {
  const { timeline } = run;
  const changes = watchChanges(run);
  const traces = new Map(run.machines.map(({ id, node }) => [id, node?.trace.open()]));
  const end = timeline.now + longestStepMs;
  while (changes().length === 0 && timeline.nextAt !== null && timeline.now < end && !run.isOver) {
    await run.runUntil(Math.min(timeline.nextAt, end));
    if (run.progress?.state === 'stopped') break;
  }
  const records = new Map([...traces].map(([id, trace]) => [id, trace?.next(Infinity)?.records]));
  for (const trace of traces.values()) trace?.close();
  return changes().map((change) => withPreVoteName(change, records.get(change.node) ?? []));
}

/** A node counts a pre-vote as a vote. Only its trace, which omits no vote, tells them apart. */
function withPreVoteName(change: NodeChange, trace: readonly TraceRecord[]): NodeChange {
  if (change.type !== 'sent' && change.type !== 'received') return change;
  const { type, peer, message } = change;
  if (message !== 'vote-request' && message !== 'vote-response') return change;
  const isPreVote = trace.some(
    (record) =>
      record.kind === type &&
      (record.kind === 'sent' ? record.to : record.from) === peer &&
      record.message.type === message &&
      record.message.preVote === true,
  );
  return isPreVote ? { ...change, message: `pre-${message}` } : change;
}

/** @returns a function that lists what has changed since this call */
function watchChanges(run: Run): () => NodeChange[] {
  const before = new Set(run.machines.flatMap(factsOf).map((fact) => JSON.stringify(fact)));
  return () =>
    run.machines.flatMap((machine) => {
      const changes = factsOf(machine).filter((fact) => !before.has(JSON.stringify(fact)));
      // After a start everything is new.
      return changes[0]?.type === 'started' ? changes.slice(0, 1) : changes;
    });
}

/** For each part of a node's state, the change that has led to its present value. */
function factsOf({ id: node, node: running }: WatchedMachine): NodeChange[] {
  if (running === null) return [{ type: 'stopped', node }];
  const { marks, traffic, status } = running.raft;
  const messages = (type: 'sent' | 'received') =>
    [...traffic].flatMap(([peer, counts]) =>
      (Object.entries(counts[type]) as [MessageType, number][])
        .filter(([, count]) => count > 0)
        .map(([message, count]) => ({ type, node, peer, message, count })),
    );
  return [
    { type: 'started', node },
    ...messages('received'),
    { type: 'role', node, role: status.role, term: status.term },
    { type: 'appended', node, index: marks.last, term: marks.lastTerm },
    { type: 'stored', node, index: marks.durable },
    { type: 'committed', node, index: marks.commit },
    ...messages('sent'),
  ];
}
