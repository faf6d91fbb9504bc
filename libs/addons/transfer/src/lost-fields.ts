import type { Fields } from './records.js';
import { jsonOf, quotedStart } from './text.js';

const hasFlags = "marked with Consul's flags, which Quorate does not store";

/** The fields whose meaning an import would lose, with what each says about its key. */
const meanings = {
  lease: 'on a lease, and would never expire',
  Session: 'held by a Consul session, and would never be released',
  flags: hasFlags,
  Flags: hasFlags,
};
/** The values that say that a key has no lease, session or flags. etcd's HTTP API writes numbers as strings. */
const unset: readonly unknown[] = [null, 0, '0', ''];
export const maxNamedKeys = 10;

export type LostField = keyof typeof meanings;

/** The first field of a record that an import would lose. */
export function lostFieldOf(record: Fields): LostField | undefined {
  const fields = Object.keys(meanings) as LostField[];
  return fields.find((field) => !unset.includes(record[field] ?? null));
}

/** Names the keys that have the field, and two filters. Each keeps the shape of its input, so that the other checks still apply. */
export function describeLoss(
  field: LostField,
  firstKeys: readonly string[],
  count: number,
): string {
  const others = count > firstKeys.length ? ` and ${count - firstKeys.length} more` : '';
  const names = firstKeys.map(quotedStart).join(', ') + others;
  const marked = `.. | objects | select(.${field} | IN(${unset.map(jsonOf).join(', ')}) | not)`;
  return (
    `${names} ${count === 1 ? 'is' : 'are'} ${meanings[field]}. ` +
    `To leave such keys out, pipe the input through \`jq -c 'del(${marked}) | values'\`. ` +
    `To import them as ordinary keys, use \`jq -c '(${marked}).${field} = 0'\``
  );
}
