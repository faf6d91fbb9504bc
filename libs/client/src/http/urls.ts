import { must } from '../error.js';

/**
 * Reads the URLs that a user has given, separated by commas or white space.
 * @throws QuorateError `invalid-argument`
 */
export function parseUrls(given: string | readonly string[]): string[] {
  const list: unknown[] = [given].flat();
  must(
    !list.some((one) => Object.prototype.toString.call(one) === '[object Object]'),
    'Pass the URLs as the first argument, as text or a list, and the options as the second.',
  );
  const texts = list.join(',').match(/[^\s,]+/g) ?? [];
  must(texts.length > 0, 'No URL is given. Name a node, such as http://localhost:8000.');
  return [...new Set(texts.map(checkedUrl))];
}

function checkedUrl(text: string): string {
  // The message must not show a password.
  must(!/^(\w+:\/\/)?[^/]*@/.test(text), 'A URL cannot have a user or a password. Use a token.');
  const url = baseUrl(text);
  must(
    url !== null,
    `'${text}' is not the URL of a node, such as http://localhost:8000. Separate several with commas.`,
  );
  return url;
}

/** The origin and path to which the path of a route is appended; null if the text is not an HTTP URL. */
export function baseUrl(text: string): string | null {
  if (!/^https?:/i.test(text) || !URL.canParse(text)) return null;
  const { origin, pathname } = new URL(text);
  return origin + pathname.replace(/\/+$/, '');
}

export function isEncrypted(url: string): boolean {
  return url.startsWith('https:');
}

export function isLoopback(url: string): boolean {
  return /^(localhost|127\.[\d.]+|\[::1\])$/.test(new URL(url).hostname);
}

export type Query = Readonly<
  Record<string, string | number | boolean | readonly string[] | undefined>
>;

/** The query with its question mark, or nothing if no parameter has a value. */
export function queryText(query: Query = {}): string {
  const pairs = Object.entries(query).flatMap(([name, value]) =>
    [value ?? []].flat().map((one) => `${name}=${encodeURIComponent(one)}`),
  );
  return pairs.length === 0 ? '' : `?${pairs.join('&')}`;
}
