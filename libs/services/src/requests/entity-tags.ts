import { badRequest } from '@quorate/http';
import { type Condition, conditionOf, isMet, type Tags } from '@quorate/kv';

/** The headers that the services read. */
export interface RequestHeaders {
  readonly 'if-match'?: string | undefined;
  readonly 'if-none-match'?: string | undefined;
  readonly 'idempotency-key'?: string | string[] | undefined;
  readonly 'last-event-id'?: string | string[] | undefined;
  readonly 'quorate-trace'?: string | string[] | undefined;
}

const tagPattern = /^\s*(W\/)?"([\x21\x23-\x7e\x80-\xff]*)"\s*$/;
/** Apache and Caddy append the content coding to the tag of a response that they compress. */
const indexPattern = /^[1-9]\d{0,13}(-(gzip|br|zstd))?$/;

export function etagOf(index: number): string {
  return `"${index}"`;
}

/**
 * Reads `If-Match` and `If-None-Match` of a write (RFC 9110).
 * @throws HttpError 400 for an invalid list of entity tags
 */
export function conditionIn(headers: RequestHeaders): Condition | undefined {
  return conditionOf(tagsIn(headers, 'if-match'), tagsIn(headers, 'if-none-match'));
}

/** Whether `If-Match` of a read contains the current tag. */
export function isExpected(headers: RequestHeaders, index: number): boolean {
  return isMet({ match: tagsIn(headers, 'if-match') }, index);
}

/** Whether `If-None-Match` of a read contains the current tag, so that the answer is 304. */
export function isKnown(headers: RequestHeaders, index: number): boolean {
  return !isMet({ noneMatch: tagsIn(headers, 'if-none-match') }, index);
}

function tagsIn(headers: RequestHeaders, name: 'if-match' | 'if-none-match'): Tags | undefined {
  const header = headers[name];
  if (header === undefined) return undefined;
  const tags = parseTags(header, name === 'if-none-match');
  if (tags !== null) return tags;
  const title = name === 'if-match' ? 'If-Match' : 'If-None-Match';
  throw badRequest(
    `${title}: ${header} is neither * nor a list of entity tags in quotes. Send the ETag of an earlier response.`,
  );
}

/** Leaves out the tags that can never match. null if the header is invalid. */
function parseTags(header: string, takesWeakTags: boolean): Tags | null {
  if (header.trim() === '*') return '*';
  const indexes: number[] = [];
  for (const tag of header.split(',')) {
    const [, weak, text] = tagPattern.exec(tag) ?? [];
    if (text === undefined) return null;
    const canMatch = indexPattern.test(text) && (takesWeakTags || weak === undefined);
    if (canMatch) indexes.push(Number.parseInt(text, 10));
  }
  return indexes;
}
