import type { EventBatch, EventOf } from '@quorate/contract';
import type { RaftEvent, RaftNode } from '@quorate/raft';
import { describe } from './describe.js';

/**
 * The events of a node after a `seq`, with their texts.
 * @param run id of this run of the node. Sequence numbers of events restart with each run.
 * @param isScoped whether the reader has a scoped token, which gets no application's error text
 */
export function eventBatch(
  node: Pick<RaftNode<unknown>, 'eventsAfter'>,
  run: string,
  seq: number,
  limit: number,
  isScoped = false,
): EventBatch {
  const { events, dropped } = node.eventsAfter(seq, limit);
  const visible = isScoped ? events.map(withoutErrorText) : events;
  // This does not compile if an event of the library differs from its type in the contract.
  const described = visible.map((event): EventOf => ({ ...event, text: describe(event).text }));
  return { run, events: described, dropped };
}

/** These events have the message of an application's error, which can quote stored data. */
function withoutErrorText(event: RaftEvent): RaftEvent {
  const quotes =
    event.type === 'failed' || event.type === 'snapshot-failed' || event.type === 'tap-failed';
  return quotes ? { ...event, error: 'only an unscoped token can read the error' } : event;
}
