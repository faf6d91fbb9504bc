// A message that is too large for a batch is first written in parts. One batch then publishes it, so subscribers get all of
// it or nothing, and it has one place in the topic's order.

import type { Client } from '@quorate/client';
import { partsPrefixOf, type TopicKeys } from './keys.js';
import { asBuffer } from './buffers.js';

export const maxMessageBytes = 32 * 1024 * 1024;
/** A request with one part in base64 stays below 1 MB, which is the default limit of many proxies. */
export const partBytes = 512 * 1024;

/** What a subscriber gets: parsed JSON, a Uint8Array, or a Buffer of Node.js. */
export type Kind = 'json' | 'bytes' | 'buffer';

export interface Part {
  readonly key: string;
  readonly value: Uint8Array;
}

export function partsOf(keys: TopicKeys, batchKey: string, content: Uint8Array): Part[] {
  return Array.from({ length: Math.ceil(content.length / partBytes) }, (_, i) => ({
    key: `${partsPrefixOf(keys, batchKey)}${i}`,
    value: content.subarray(i * partBytes, (i + 1) * partBytes),
  }));
}

/** A published message whose parts the subscriber has yet to read. */
export class LargeMessage {
  constructor(
    private readonly batchKey: string,
    private readonly kind: Kind,
    private readonly partCount: number,
  ) {}

  /** Resolves with undefined if a part has expired, was removed, or is damaged. */
  async read(db: Client, keys: TopicKeys, signal: AbortSignal | undefined): Promise<unknown> {
    const parts: Uint8Array<ArrayBuffer>[] = [];
    for (let i = 0; i < this.partCount; i++) {
      const part = await db.getBytes(`${partsPrefixOf(keys, this.batchKey)}${i}`, { signal });
      if (part === null) return undefined;
      parts.push(part);
    }
    const bytes = joined(parts);
    if (this.kind !== 'json') return this.kind === 'buffer' ? asBuffer(bytes) : bytes;
    try {
      return JSON.parse(new TextDecoder().decode(bytes));
    } catch {
      return undefined;
    }
  }
}

function joined(parts: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let offset = 0;
  for (const part of parts) {
    whole.set(part, offset);
    offset += part.length;
  }
  return whole;
}
