import type { KeySearch, KeyValue } from '@quorate/contract';
import { oneLine } from '../../../text/visible.js';
import { prettyJson } from './pretty-json.js';

/** The first match in a value, with the text around it. */
export type Excerpt = Readonly<Record<'before' | 'match' | 'after', string>>;
export type Hit = KeySearch['items'][number] & { readonly excerpt?: Excerpt };
type Searched = Pick<KeyValue, 'key' | 'value' | 'encoding' | 'index'>;

/** The characters shown before a match. They are few, so that the match fits on a phone. */
const charactersBefore = 8;
const maxCharacters = 60;
const utf8 = new TextEncoder();

/** Converting to lower case could change a value's length, and so the position of the match. */
const inAnyCase = (text: string) => new RegExp(text.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&'), 'iu');

const unindented = (json: string) =>
  json.replace(/(?<=^|[,[{])\s+(?=\S)|(?<=\S)\s+(?=[\]}])/g, ' ');

/** The keys whose name or text value contains a text, ignoring case, and the size of all that was searched. */
export function searchValues(page: readonly Searched[], text: string) {
  const [literal, findAsShown] = [inAnyCase(text), finderAsShown(text)];
  const items: Hit[] = [];
  let searchedBytes = 0;
  for (const { key, value, encoding, index } of page) {
    const bytes = (encoding === 'utf8' ? utf8.encode(value) : Uint8Array.fromBase64(value)).length;
    const found = encoding === 'utf8' && (literal.exec(value) ?? findAsShown(value));
    if (found) items.push({ key, bytes, index, excerpt: excerptOf(found) });
    else if (literal.test(key)) items.push({ key, bytes, index });
    searchedBytes += key.length + bytes;
  }
  return { items, searchedBytes };
}

/** The page formats JSON, and shows previews on one line. A text that is copied from there has other spaces than the value. */
function finderAsShown(text: string) {
  const words = (text.match(/[^\s{}[\],:]+/g) ?? []).map(inAnyCase);
  const shown = inAnyCase(unindented(text));
  return (value: string): RegExpExecArray | null => {
    // Formatting is slow, and changes no word.
    if (!words.every((word) => word.test(value))) return null;
    const json = prettyJson(value, '');
    return shown.exec('pretty' in json ? unindented(json.pretty) : oneLine(value));
  };
}

function excerptOf({ input, index, 0: match }: RegExpExecArray): Excerpt {
  const start = Math.max(0, index - charactersBefore);
  const end = Math.min(input.length, index + maxCharacters);
  const matchEnd = Math.min(end, index + match.length);
  const part = (from: number, to: number) =>
    oneLine(input.slice(from, to).replace(/\p{Surrogate}/gu, ''));
  // Without the clone, a slice would keep the whole value in memory.
  return structuredClone({
    before: (start > 0 ? '…' : '') + part(start, index),
    match: part(index, matchEnd),
    after: part(matchEnd, end) + (end < input.length ? '…' : ''),
  });
}
