import type { HistoryPage, HistoryQuery, KeyChange } from '@quorate/contract';
import { findChanges, type KeyHistory, type PastChange } from '@quorate/kv';
import type { RaftNode } from '@quorate/raft';
import { kept } from '../budget/budget.js';
import { checkKey, checkLength } from '../requests/checks.js';
import { foundValue } from '../requests/json-values.js';
import { DEFAULT_PAGE, type KvService } from '../requests/kv-service.js';
import { checkWrite } from '../requests/principal.js';
import type { RequestContext } from '../requests/request-context.js';

/** Reads the node's history of keys. */
export class HistoryService {
  constructor(
    private readonly node: Pick<RaftNode<unknown>, 'status'>,
    private readonly kv: Pick<KvService, 'scan'>,
    private readonly history: KeyHistory,
  ) {}

  async page({ caller, memory }: RequestContext, query: HistoryQuery): Promise<HistoryPage> {
    const { key, prefix = '', from = 0, after = null, limit = DEFAULT_PAGE } = query;
    if (key === undefined) checkLength('prefix', prefix);
    else checkKey(key);
    // The history shows deleted values, which a reader must no longer see.
    checkWrite(caller, key ?? prefix);
    const selected = key === undefined ? { prefix } : { key };
    // A node that is behind the cursor would leave out the changes that it has not applied yet.
    const minIndex = Math.max(query.minIndex ?? 0, after?.index ?? 0);
    return this.kv.scan({ ...query, minIndex }, () => {
      const { id, appliedIndex, snapshotIndex } = this.node.status;
      const completeFrom = this.history.completeFrom(snapshotIndex);
      const range = { selected, from: Math.max(from, completeFrom), after, limit };
      const { items, next } = findChanges(this.history, range);
      return kept(memory, {
        items: items.map(keyChange),
        next: next && `${next.index}.${next.position}`,
        completeFrom,
        appliedIndex,
        nodeId: id,
      });
    });
  }
}

/** The clock of a node's history. A replay or a catch-up would record misleading times. */
export function historyClock({ internals }: RaftNode<unknown>): KeyHistory['clock'] {
  return () => (internals.isUpToDate() ? Math.floor(internals.clock.wall()) : null);
}

function keyChange({ index, time, type, key, former, ttlMs, lease }: PastChange): KeyChange {
  const given = { ...(ttlMs !== undefined && { ttlMs }), ...(lease !== undefined && { lease }) };
  return { index, time, type, key, former: former && foundValue(former), ...given };
}
