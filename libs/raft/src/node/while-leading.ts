import type { Term, LogIndex } from '../core/entry.js';
import { RaftError } from '../errors.js';
import type { DroppedEvents, RaftEvent } from '../driver/event.js';
import type { CallOptions } from '../driver/options.js';
import type { RaftStatus } from './status.js';

/** The argument that `whileLeading` passes to `work`, for one period in which the node leads. */
export interface Leading {
  /** Aborts when the node learns that it no longer leads, or closes. A paused process learns that late. */
  readonly signal: AbortSignal;
  /** A fencing token: it is higher than that of every earlier leader. */
  readonly token: number;
}

interface LeadingNode {
  readonly status: RaftStatus;
  watch(options: { signal: AbortSignal }): AsyncIterable<RaftStatus>;
  events(options: { signal: AbortSignal }): AsyncIterableIterator<RaftEvent | DroppedEvents>;
  barrier(options: CallOptions): Promise<LogIndex>;
}

/** See `RaftNode.whileLeading`. @param stopped aborts when the node begins to close, or the caller ends this */
export async function whileLeading(
  node: LeadingNode,
  work: (leading: Leading) => unknown,
  stopped: AbortSignal,
): Promise<void> {
  let workedIn: Term = 0;
  for await (const { role, term } of node.watch({ signal: stopped })) {
    if (role !== 'leader' || term === workedIn) continue;
    const token = await confirmedIndex(node, stopped);
    if (token === null || !leadsIn(node, term) || stopped.aborted) continue;
    workedIn = term;
    const period = new AbortController();
    void endOfTerm(node, term, stopped).then(() => period.abort());
    try {
      await work({ signal: period.signal, token });
    } catch (error) {
      if (!period.signal.aborted) throw error;
    }
  }
}

/** A leader that has served a read has applied an entry of its own term, which follows all that earlier leaders applied. */
async function confirmedIndex(node: LeadingNode, signal: AbortSignal): Promise<number | null> {
  try {
    return await node.barrier({ forward: false, signal });
  } catch (error) {
    if (error instanceof RaftError) return null;
    throw error;
  }
}

async function endOfTerm(node: LeadingNode, term: Term, signal: AbortSignal): Promise<void> {
  const events = node.events({ signal });
  while (leadsIn(node, term)) if ((await events.next()).done) return;
  await events.return?.();
}

function leadsIn({ status }: LeadingNode, term: Term): boolean {
  return status.role === 'leader' && status.term === term;
}
