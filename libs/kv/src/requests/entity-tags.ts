import { badRequest } from '@quorate/http';
import type { Condition } from '../store/kv-command.js';

/** The headers of a request for a key. */
export interface RequestHeaders {
  readonly 'if-match'?: string | undefined;
  readonly 'if-none-match'?: string | undefined;
  readonly 'idempotency-key'?: string | string[] | undefined;
  readonly 'quorate-trace'?: string | string[] | undefined;
}

/** Checks a condition against the index of the entry that last wrote the key; null if the key does not exist. */
export type Precondition = (found: number | null) => boolean;

interface EntityTag {
  readonly isWeak: boolean;
  /** The text between the quotes. In this server's tags, it is the index. */
  readonly text: string;
}

const tagPattern = /^\s*(W\/)?"([\x21\x23-\x7e\x80-\xff]*)"\s*$/;
const indexPattern = /^[1-9]\d{0,13}$/;

export function etagOf(index: number): string {
  return `"${index}"`;
}

/**
 * Reads `If-Match` and `If-None-Match` of a write (RFC 9110). Returns a `Condition` if the state machine can check
 * it when it applies the entry. For a `Precondition`, the key must be read before the write.
 * @throws HttpError 400 for an invalid list of entity tags
 */
export function preconditionOf(headers: RequestHeaders): Condition | Precondition | undefined {
  const match = tagsIn(headers, 'if-match');
  const noneMatch = tagsIn(headers, 'if-none-match');
  if (match === undefined && noneMatch === undefined) return undefined;
  if (match === undefined && noneMatch === '*') return { index: null };
  if (noneMatch === undefined && match !== '*' && match?.length === 1) {
    const [{ isWeak, text }] = match as [EntityTag];
    if (!isWeak && indexPattern.test(text)) return { index: Number(text) };
  }
  return (found) =>
    (match === undefined || matches(match, found, false)) &&
    (noneMatch === undefined || !matches(noneMatch, found, true));
}

/** Whether `If-Match` of a read contains the current tag. An invalid header counts as none, as in earlier versions. */
export function isExpected(headers: RequestHeaders, index: number): boolean {
  const tags = parseTags(headers['if-match'] ?? '*');
  return tags === null || matches(tags, index, false);
}

/** Whether `If-None-Match` of a read contains the current tag, so that the answer is 304. */
export function isKnown(headers: RequestHeaders, index: number): boolean {
  const tags = tagsIn(headers, 'if-none-match');
  return tags !== undefined && matches(tags, index, true);
}

function matches(tags: readonly EntityTag[] | '*', found: number | null, weakly: boolean): boolean {
  if (found === null) return false;
  if (tags === '*') return true;
  return tags.some(({ isWeak, text }) => text === String(found) && (weakly || !isWeak));
}

function tagsIn(
  headers: RequestHeaders,
  name: 'if-match' | 'if-none-match',
): readonly EntityTag[] | '*' | undefined {
  const header = headers[name];
  if (header === undefined) return undefined;
  const tags = parseTags(header);
  if (tags !== null) return tags;
  const title = name === 'if-match' ? 'If-Match' : 'If-None-Match';
  throw badRequest(
    `${title}: ${header} is neither * nor a list of entity tags in quotes. Send the ETag of an earlier answer.`,
  );
}

/** null if the header is invalid. */
function parseTags(header: string): readonly EntityTag[] | '*' | null {
  if (header.trim() === '*') return '*';
  const tags: EntityTag[] = [];
  for (const tag of header.split(',')) {
    const [, weak, text] = tagPattern.exec(tag) ?? [];
    if (text === undefined) return null;
    tags.push({ isWeak: weak !== undefined, text });
  }
  return tags;
}
