import { isObject } from '@quorate/client/internals';
import { Base64Check } from './base64-check.js';
import type { Entry } from './items.js';
import { describeLoss, type LostField, lostFieldOf } from './lost-fields.js';

const noValues =
  'no key has a value. Run etcdctl without --keys-only or, if all values are empty, add "value":"" to one key';

/**
 * Rejects valid records that an import would store with another meaning. The checks read only the records' own fields, so
 * they also apply after `jq` has rearranged an export.
 * @throws BadLine
 */
export function checkEntries(entries: Iterable<Entry>): { total: number; warnings: string[] } {
  let total = 0;
  let isLimited = false;
  let firstText: Entry | undefined;
  let loss: { field: LostField; first: Entry; keys: string[] } | undefined;
  const base64 = new Base64Check();
  /** For each list of etcd's records, its first record; null if any has a value. */
  const valueless = new Map<Entry['list'], Entry | null>();

  for (const entry of entries) {
    const { item, record, format, list } = entry;
    total += 1;
    isLimited ||= isObject(list?.value) && list.value.more === true;
    // An export of Quorate replaces a lease by its remaining time.
    const field = item.ttlMs === undefined ? lostFieldOf(record) : undefined;
    if (field !== undefined) {
      loss ??= { field, first: entry, keys: [] };
      if (field === loss.field) loss.keys.push(item.key);
    }
    if (format === 'text') {
      firstText ??= entry;
      base64.add(record);
    } else if (format === 'etcd') {
      if ('value' in record) valueless.set(list, null);
      else if (!valueless.has(list)) valueless.set(list, entry);
    }
  }

  for (const first of valueless.values()) if (first) throw first.bad(noValues);
  if (firstText && base64.problem !== null) throw firstText.bad(base64.problem);
  if (loss) throw loss.first.bad(describeLoss(loss.field, loss.keys));
  const warnings = [
    ...(isLimited ? ['etcd has more keys than these, because etcdctl ran with --limit.'] : []),
    ...(total === 0 ? ['The input has no keys. Has its export failed?'] : []),
  ];
  return { total, warnings };
}
