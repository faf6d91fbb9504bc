import { isDeepStrictEqual } from 'node:util';
import type { Effects } from '../../src/core/effects.js';
import type { Entry, LogIndex, NodeId, Term } from '../../src/core/entry.js';
import type { Server } from './server.js';

/**
 * The safety properties of Raft (paper figure 3), which must hold after every step. The checks cover the
 * whole history, so they also find contradictions to what a server did before it crashed or lost its data.
 */
export class Safety {
  private readonly leaders = new Map<Term, NodeId>();
  private readonly committed = new Map<LogIndex, Entry>();

  check(server: Server, effects: Effects): void {
    this.electionSafety(server);
    this.stateMachineSafety(server);
    if (effects.events.some(({ type }) => type === 'election-won')) this.leaderCompleteness(server);
    requestsFollowTheLog(server, effects);
  }

  /** Election safety: at most one leader can be elected in a given term. */
  private electionSafety({ id, core }: Server): void {
    if (core.role !== 'leader') return;
    const known = this.leaders.get(core.term) ?? id;
    if (known !== id) throw new Error(`both ${known} and ${id} lead term ${core.term}`);
    this.leaders.set(core.term, id);
  }

  /** Leader completeness: a committed entry is in the logs of all later leaders. */
  private leaderCompleteness({ id, core }: Server): void {
    for (const { index, term } of this.committed.values()) {
      if (index < core.log.base.index) continue;
      if (core.log.termAt(index) !== term) throw new Error(`${id} leads without entry ${index}`);
    }
  }

  /** State machine safety: all servers commit the same entry at an index, and none skips an index. */
  private stateMachineSafety({ id, committed, restoredIndex }: Server): void {
    for (const [i, entry] of committed.entries()) {
      const { index, term, data } = entry;
      const expected = restoredIndex + i + 1;
      if (index !== expected) throw new Error(`${id} commits ${index} instead of ${expected}`);
      const known = this.committed.get(index) ?? entry;
      if (known.term !== term || !Buffer.from(known.data).equals(data)) {
        throw new Error(`${id} commits a different entry ${index} than another server`);
      }
      this.committed.set(index, known);
    }
  }
}

/** The entries of an append request are a contiguous part of the sender's log (openraft#1795). */
function requestsFollowTheLog({ id, core, disk }: Server, { messages }: Effects): void {
  const entryAt = (index: LogIndex) =>
    core.log.entryAt(index) ?? disk.entries.at(index - disk.base.index - 1);
  for (const { message } of messages) {
    if (message.type !== 'append-request') continue;
    const { prevIndex, prevTerm, entries } = message;
    const isPartOfLog =
      (core.log.termAt(prevIndex) ?? entryAt(prevIndex)?.term ?? disk.base.term) === prevTerm &&
      [...entries].every((entry, i) => isDeepStrictEqual(entry, entryAt(prevIndex + 1 + i)));
    if (!isPartOfLog) {
      throw new Error(`${id} sends entries after ${prevIndex} that are not in its log`);
    }
  }
}
