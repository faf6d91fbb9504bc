import { deflateSync, inflateSync } from 'node:zlib';
import { maxMessageBytes } from '@quorate/topic/internals';
import type { Envelope } from './messages.js';

type Part = NonNullable<Envelope['part']>;

/** The greatest size of a message's JSON. */
export const maxWholeBytes = 32 * 1024 * 1024;
const partLength = 256 * 1024;
/** A sender that dies may leave a message unfinished. */
const maxUnfinishedLength = 4 * maxWholeBytes;

/** The topic stores the text as JSON, in which a character takes at most six bytes. */
export function fits(text: string): boolean {
  if (text.length > maxMessageBytes) return false;
  return (
    6 * text.length < maxMessageBytes || Buffer.byteLength(JSON.stringify(text)) <= maxMessageBytes
  );
}

/** Compresses, because the usual large message is a list of similar handshakes, and uses the quota until it expires. */
export function partsOf(whole: string): Part[] {
  const packed = deflateSync(whole, { level: 1 }).toString('base64');
  const count = Math.ceil(packed.length / partLength);
  return Array.from({ length: count }, (_, index) => {
    return { index, count, text: packed.slice(index * partLength, (index + 1) * partLength) };
  });
}

/** Joins the parts of each sender's present message. */
export class Joiner {
  readonly #bySender = new Map<string, string[]>();

  /** Returns the whole text with the last part, unless a part is missing. */
  add(from: string, { index, count, text }: Part): string | null {
    const texts = index === 0 ? [] : this.#bySender.get(from);
    this.#bySender.delete(from);
    if (texts?.length !== index) return null;
    if (texts.push(text) === count) {
      const packed = Buffer.from(texts.join(''), 'base64');
      return inflateSync(packed, { maxOutputLength: maxWholeBytes }).toString();
    }
    this.#bySender.set(from, texts);
    if ([...this.#bySender.values()].flat().length * partLength > maxUnfinishedLength) {
      const [longestSilent = ''] = this.#bySender.keys();
      this.#bySender.delete(longestSilent);
    }
    return null;
  }
}
