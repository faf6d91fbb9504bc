import type { FoundValue, KeyValue } from '@quorate/contract';
import { QuorateError } from '../error.js';
import { decodeValue } from './values.js';

/** A key with its value, and metadata such as the log index of its last write. */
export class Entry implements KeyValue {
  readonly key: string;
  /** The text, or base64 if the value is not UTF-8. */
  readonly value: string;
  readonly encoding: 'utf8' | 'base64';
  /** Index of the log entry that last wrote the key. Pass it as `ifIndex`. */
  readonly index: number;
  /** Index of the log entry that created the key. */
  readonly createdIndex: number;
  /** Number of writes since the key was created, that one included. */
  readonly version: number;
  /** The remaining TTL at the time of the read, if the key expires by itself or with its lease. */
  declare readonly ttlMs?: number;
  declare readonly lease?: number;

  constructor(key: string, found: FoundValue) {
    this.key = key;
    this.value = found.value;
    this.encoding = found.encoding;
    this.index = found.index;
    this.createdIndex = found.createdIndex;
    this.version = found.version;
    if (found.ttlMs !== undefined) this.ttlMs = found.ttlMs;
    if (found.lease !== undefined) this.lease = found.lease;
  }

  bytes(): Uint8Array<ArrayBuffer> {
    return decodeValue(this.value, this.encoding);
  }

  /** @throws QuorateError `not-text` */
  text(): string {
    if (this.encoding === 'utf8') return this.value;
    throw new QuorateError(
      'not-text',
      `The value of '${this.key}' is not UTF-8. Read it as bytes.`,
    );
  }

  /** @throws QuorateError `not-text`, `not-json` */
  json(): unknown {
    // Some editors begin a file with a byte order mark.
    const text = this.text().replace(/^\ufeff/, '');
    try {
      return JSON.parse(text);
    } catch (cause) {
      const message = `The value of '${this.key}' is not JSON. Read it as text.`;
      throw new QuorateError('not-json', message, { cause });
    }
  }
}
