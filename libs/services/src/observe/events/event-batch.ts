import type { EventBatch, EventOf } from '@quorate/contract';
import type { RaftNode } from '@quorate/raft';
import { describe } from './describe.js';

/**
 * The events of a node after a `seq`, with their texts.
 * @param run id of this run of the node. Sequence numbers of events restart with each run.
 */
export function eventBatch(
  node: Pick<RaftNode<unknown>, 'eventsAfter'>,
  run: string,
  seq: number,
  limit: number,
): EventBatch {
  const { events, dropped } = node.eventsAfter(seq, limit);
  // This does not compile if an event of the library differs from its type in the contract.
  const described = events.map((event): EventOf => ({ ...event, text: describe(event).text }));
  return { run, events: described, dropped };
}
