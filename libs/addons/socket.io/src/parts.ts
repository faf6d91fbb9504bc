// A large message is compressed, and sent as several messages of the topic. Each of them carries a notice of loss.

import { deflateSync, inflateSync } from 'node:zlib';
import { QuorateError } from '@quorate/client';
import { maxListedBytes, maxMessageBytes } from '@quorate/topic/internals';
import type { Part } from './messages.js';

const partLength = 256 * 1024;
/** A topic is sure to store a group of messages with this total length in one transaction. */
const maxGroupLength = 160 * 1024;
/** Limits the parts of unfinished messages in memory. A sender that dies never sends the remaining parts. */
const maxUnfinishedLength = 4 * maxMessageBytes;

/** @throws QuorateError `payload-too-large` if the text is too large even for parts */
export function checkSize(text: string): void {
  if (Buffer.byteLength(text) <= maxMessageBytes) return;
  const problem = `A message has more than ${maxMessageBytes} bytes, and has not reached the other servers. Send smaller messages.`;
  throw new QuorateError('payload-too-large', problem);
}

/** Whether a text needs no parts. The topic stores it as JSON, in which a character takes at most six bytes. */
export function fitsOneKey(text: string): boolean {
  if (text.length > maxListedBytes) return false;
  return (
    6 * text.length < maxListedBytes || Buffer.byteLength(JSON.stringify(text)) <= maxListedBytes
  );
}

/** Removes and returns the first items of a list that fit one transaction, and at least one item. */
export function takeGroup<Item extends { readonly text: string }>(waiting: Item[]): Item[] {
  let length = 0;
  const end = waiting.findIndex(({ text }) => (length += text.length) > maxGroupLength);
  return waiting.splice(0, end === -1 ? Infinity : Math.max(end, 1));
}

/** Compresses a text and splits it. Large texts are often lists of similar handshakes, so compression saves much of the quota. */
export function partsOf(whole: string): Part[] {
  const packed = deflateSync(whole, { level: 1 }).toString('base64');
  const count = Math.ceil(packed.length / partLength);
  return Array.from({ length: count }, (_, index) => {
    return { index, count, text: packed.slice(index * partLength, (index + 1) * partLength) };
  });
}

/** Joins the parts of large messages. Each sender sends the parts of one message at a time, in order. */
export class PartJoiner {
  readonly #bySender = new Map<string, string[]>();

  /** Returns the whole text when the last part arrives. Returns null for earlier parts, or if a part is missing. */
  add(from: string, { index, count, text }: Part): string | null {
    const texts = index === 0 ? [] : this.#bySender.get(from);
    this.#bySender.delete(from);
    if (texts?.length !== index) return null;
    if (texts.push(text) === count) {
      const packed = Buffer.from(texts.join(''), 'base64');
      return inflateSync(packed, { maxOutputLength: maxMessageBytes }).toString();
    }
    this.#bySender.set(from, texts);
    if ([...this.#bySender.values()].flat().length * partLength > maxUnfinishedLength) {
      const [longestSilent = ''] = this.#bySender.keys();
      this.#bySender.delete(longestSilent);
    }
    return null;
  }
}
