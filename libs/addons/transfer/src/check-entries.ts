import { Base64Check } from './base64-check.js';
import type { Entry } from './items.js';
import { describeLoss, type LostField, lostFieldOf, maxNamedKeys } from './lost-fields.js';

const noValues =
  'no key has a value. Run etcdctl without --keys-only or, if all values are empty, add "value":"" to one key';
const limited = 'etcd has more keys than these, because etcdctl ran with --limit.';

/**
 * Rejects valid records that an import would store with another meaning. The checks read only the records' own fields, so
 * they also apply after `jq` has rearranged an export.
 * @throws BadLine
 */
export function checkEntries(entries: Iterable<Entry>): { total: number; warnings: string[] } {
  let total = 0;
  const warnings = new Set<string>();
  let firstText: Entry | undefined;
  let loss: { field: LostField; first: Entry; keys: string[]; count: number } | undefined;
  const base64 = new Base64Check();
  /** The first of etcd's records in the current list, and of those outside lists; null if any has a value. */
  const valueless = new Map<Entry['list'], Entry | null>();
  let current: Entry['list'] = null;
  const endList = (list: Entry['list']) => {
    const first = valueless.get(list);
    if (first) throw first.bad(noValues);
    valueless.delete(list);
    if (list?.hasMore) warnings.add(limited);
  };

  for (const entry of entries) {
    const { item, record, format, list } = entry;
    total += 1;
    if (current !== null && current !== list) endList(current);
    current = list;
    // An export of Quorate replaces a lease by its remaining time.
    const field = item.ttlMs === undefined ? lostFieldOf(record) : undefined;
    if (field !== undefined) {
      loss ??= { field, first: entry, keys: [], count: 0 };
      if (field === loss.field && loss.count++ < maxNamedKeys) loss.keys.push(item.key);
    }
    if (format === 'text') {
      firstText ??= entry;
      base64.add(record);
    } else if (format === 'etcd') {
      if ('value' in record) valueless.set(list, null);
      else if (!valueless.has(list)) valueless.set(list, entry);
    }
  }

  for (const list of [current, null]) endList(list);
  if (firstText && base64.problem !== null) throw firstText.bad(base64.problem);
  if (loss) throw loss.first.bad(describeLoss(loss.field, loss.keys, loss.count));
  if (total === 0) warnings.add('The input has no keys. Has its export failed?');
  return { total, warnings: [...warnings] };
}
