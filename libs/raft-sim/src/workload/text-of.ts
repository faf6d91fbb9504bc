import { isBytes } from '@quorate/raft/internals';

const excerptLength = 160;

/** A value as text, for comparisons and messages. It keeps the order of properties, because commands can depend on it. */
export function textOf(value: unknown): string {
  return JSON.stringify(value ?? null, (_name, part: unknown) => {
    if (typeof part === 'bigint') return `${part}n`;
    if (part instanceof Map) return { Map: [...part] };
    if (part instanceof Set) return { Set: [...part] };
    return isBytes(part) ? Buffer.from(part).toString('latin1') : part;
  });
}

/** Both texts, around their first difference. */
export function difference(actual: string, expected: string): string {
  let at = 0;
  while (at < actual.length && actual[at] === expected[at]) at++;
  const from = Math.max(0, at - excerptLength / 2);
  const excerpt = (text: string) =>
    `${from > 0 ? '…' : ''}${text.slice(from, from + excerptLength)}`;
  return `${excerpt(actual)} instead of ${excerpt(expected)}`;
}
