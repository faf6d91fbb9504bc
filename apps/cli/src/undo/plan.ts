import type { Client, Entry, HistoryItem } from '@quorate/client';
import { isQueueKey } from '@quorate/job-admin';
import { isTopicKey } from '@quorate/topic/internals';
import { groupsOf } from '@quorate/transfer';

/** A key that an undo removes, or gives its former value. */
export interface Step {
  readonly key: string;
  /** null removes the key. */
  readonly former: Entry | null;
  /** The index that the key must still have; null if it must still be missing. */
  readonly ifIndex: number | null;
  /** About how many bytes the step adds to the store. */
  readonly growth: number;
}

export interface Skipped {
  readonly key: string;
  readonly reason: 'changed-later' | 'not-kept' | 'touched';
}

export interface Plan {
  /** The steps that free the most space come first, so that the others fit into a full store. */
  readonly steps: Step[];
  readonly skipped: Skipped[];
  /** The number of keys that already have their former value. */
  unchanged: number;
  /** The number of keys of queues and topics. A part of a job or message must not return. */
  addOnKeys: number;
}

/**
 * Decides what undoes the changes up to the entry `to`, and writes nothing.
 * @param changes all changes from the range's first entry up to a linearizable read, newest first
 */
export async function planUndo(
  db: Pick<Client, 'getEntry'>,
  changes: readonly HistoryItem[],
  to: number,
): Promise<Plan> {
  const plan: Plan = { steps: [], skipped: [], unchanged: 0, addOnKeys: 0 };
  const spans = [];
  for (const [key, ofKey] of Map.groupBy(changes, (change) => change.key)) {
    const [first, last] = [ofKey.at(-1), ofKey[0]] as [HistoryItem, HistoryItem];
    if (first.index > to) continue;
    if (isQueueKey(key) || isTopicKey(key)) plan.addOnKeys++;
    else spans.push({ key, first, last });
  }
  for (const group of groupsOf(spans.toReversed(), ({ first }) => sizeOf(first.former))) {
    const entries = await Promise.all(group.map(({ key }) => db.getEntry(key)));
    for (const [at, { key, first, last }] of group.entries()) {
      const [present, { former }] = [entries[at] ?? null, first];
      const isKept = former !== null || first.type === 'create';
      const reason = isKept ? obstacleOf(present, last, to) : 'not-kept';
      const growth = sizeOf(former) - sizeOf(present);
      if (isKept && isRestored(present, former)) plan.unchanged++;
      else if (reason === null) plan.steps.push({ key, former, ifIndex: indexOf(last), growth });
      else plan.skipped.push({ key, reason });
    }
  }
  plan.steps.sort((a, b) => a.growth - b.growth);
  return plan;
}

/** Whether the key is as it was. A value that the history has kept had no TTL or lease. */
export function isRestored(present: Entry | null, former: Entry | null): boolean {
  if (present === null || former === null) return present === former;
  const { value, encoding, ttlMs } = present;
  return value === former.value && encoding === former.encoding && ttlMs === undefined;
}

/**
 * The later work that a write would overwrite. A touch is not in the history, so it shows only as
 * another lease, or as more time left than the key's last change gave it.
 */
function obstacleOf(present: Entry | null, last: HistoryItem, to: number) {
  if (last.index > to || (present?.index ?? null) !== indexOf(last)) return 'changed-later';
  if (present?.ttlMs === undefined) return null;
  if (present.lease !== last.lease) return 'touched';
  return present.lease !== undefined || present.ttlMs <= (last.ttlMs ?? -1) ? null : 'touched';
}

function indexOf({ type, index }: HistoryItem): number | null {
  return type === 'create' || type === 'overwrite' ? index : null;
}

export function sizeOf(entry: Entry | null): number {
  return entry === null ? 0 : entry.key.length + entry.value.length;
}
