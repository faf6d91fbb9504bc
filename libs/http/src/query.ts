/**
 * The parameters of a request before a schema checks them. A parameter is null if it is not percent-encoded UTF-8, and a
 * list if it is given twice. The schemas of the contract refuse both.
 */
export type RawQuery = Record<string, unknown>;

/** Reads the text after `?`. Never throws. `URLSearchParams` would replace invalid UTF-8, and so name another key. */
export function parseQuery(text: string): RawQuery {
  return text === '' ? {} : queryOf(decodePairs(text.replaceAll('+', ' ')));
}

/** @param text a query or form in which `+` is already replaced by a space */
export function decodePairs(text: string): [name: string, value: string | null][] {
  return text
    .split('&')
    .filter((pair) => pair !== '')
    .map((pair) => {
      const [name = ''] = pair.split('=', 1);
      return [decodePercent(name) ?? name, decodePercent(pair.slice(name.length + 1))];
    });
}

export function queryOf(pairs: Iterable<readonly [name: string, value: unknown]>): RawQuery {
  // A map, because a parameter can have the name `__proto__`.
  const values = new Map<string, unknown>();
  for (const [name, value] of pairs) values.set(name, values.has(name) ? [value] : value);
  return Object.fromEntries(values);
}

function decodePercent(text: string): string | null {
  try {
    return decodeURIComponent(text);
  } catch {
    return null;
  }
}
