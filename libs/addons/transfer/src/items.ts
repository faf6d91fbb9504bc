import { decodeValue, isObject } from '@quorate/client/internals';
import type { z } from 'zod';
import { BadLine } from './bad-line.js';
import { documentsIn, type JsonDocument } from './documents.js';
import { ConsulAnswerRecord, ConsulRecord, EtcdRecord, OwnRecord, type Fields } from './records.js';
import { jsonOf } from './text.js';

const base64 = /^[A-Za-z\d+/]*={0,2}$/;
/** Only this many characters of a text are decoded to see whether it is base64. Base64 needs a multiple of 4. */
const sampleLength = 64;

const etcdKeysAdvice =
  'the keys look like base64, as in records that were cut from an etcd export. To decode them, keep their field "mod_revision", as `jq -c .kvs[]` does';

export interface Item {
  readonly key: string;
  readonly value: Uint8Array;
  readonly ttlMs?: number | undefined;
}

type RecordWithPath = readonly [record: unknown, path: (string | number)[]];

/**
 * The keys and values in the output of `quorate export`, `consul kv export` or `etcdctl get -w json`, or in
 * the HTTP answers of Consul and etcd.
 * @param warnings receives messages for the user, such as which parts of the input are not imported
 * @throws BadLine
 */
export function* itemsIn(text: string, warnings = new Set<string>()): Generator<Item> {
  const hints = new Base64Hints();
  for (const document of documentsIn(text)) {
    for (const [record, path] of recordsIn(document, warnings)) {
      const bad = (problem: string) => {
        const entry = path.length === 0 ? '' : `entry ${Number(path.at(-1)) + 1}: `;
        return new BadLine(document.lineOf(path), entry + problem);
      };
      if (!isObject(record)) throw bad('it is not an object such as {"key":"a","value":"1"}');
      const format: z.ZodType<Item> | null =
        path[0] === 'kvs' ? EtcdRecord : formatOf(record, path.length > 0);
      if (format === null) throw bad(whyUnclear(record));
      const item = format.safeParse(record);
      if (!item.success) throw bad(item.error.issues.map(describe).join('; '));
      if (format === OwnRecord && !('encoding' in record)) hints.add(record);
      if (record.flags || record.Flags) warnings.add("Consul's flags are not imported.");
      if (record.lease && format === EtcdRecord) {
        warnings.add("etcd's leases are not imported: their keys will not expire.");
      }
      yield { key: item.data.key, value: item.data.value, ttlMs: item.data.ttlMs };
    }
  }
  if (hints.warning !== null) warnings.add(hints.warning);
}

function recordsIn(document: JsonDocument, warnings: Set<string>): RecordWithPath[] {
  const { value } = document;
  if (Array.isArray(value)) return value.map((record, at) => [record, [at]]);
  const isEtcdOutput =
    isObject(value) && !('key' in value) && ('header' in value || 'kvs' in value);
  if (!isEtcdOutput) return [[value, []]];

  const { kvs = [], more } = value;
  if (!Array.isArray(kvs)) throw new BadLine(document.lineOf(['kvs']), '"kvs" must be an array');
  if (kvs.length > 0 && kvs.every((record) => isObject(record) && !('value' in record))) {
    const problem =
      'no key has a value. Run etcdctl without --keys-only or, if all values are empty, add "value":"" to one key';
    throw new BadLine(document.lineOf(['kvs']), problem);
  }
  if (more) warnings.add('etcd has more keys than these, because etcdctl ran with --limit.');
  return kvs.map((record, at) => [record, ['kvs', at]]);
}

/**
 * A record's own fields decide its format, so it keeps its meaning after `jq` has selected or rearranged the records.
 * Returns null if the fields allow two formats: Consul reads an array of only keys and values as base64, but its author may mean text.
 */
function formatOf(record: Fields, isInArray: boolean): z.ZodType<Item> | null {
  if ('encoding' in record) return OwnRecord;
  if ('mod_revision' in record) return EtcdRecord;
  if ('flags' in record) return ConsulRecord;
  if ('Key' in record && ('Flags' in record || 'ModifyIndex' in record)) return ConsulAnswerRecord;
  return isInArray ? null : OwnRecord;
}

function whyUnclear(record: Fields): string {
  if ('Key' in record) {
    return 'if it is from Consul, keep its field "Flags". Otherwise, write "key" and "value" in lower case';
  }
  if (!('key' in record)) return '"key" is missing';
  const advice = 'the value may be text or base64. Add "encoding":"utf8" or "encoding":"base64"';
  return isEncodedText(record.key) ? `${etcdKeysAdvice}. Otherwise, ${advice}` : advice;
}

function describe(issue: z.core.$ZodIssue): string {
  if (issue.code === 'unrecognized_keys') return `the field ${jsonOf(issue.keys[0])} is unknown`;
  return `"${issue.path.join('.')}" ${issue.message}`;
}

/**
 * Notices lines of only a key and a value that were cut from an export of etcd or Consul. They are imported as text.
 * One line proves little, because a short word can be base64 by chance.
 */
class Base64Hints {
  readonly #keys = new Base64Counter();
  readonly #values = new Base64Counter();

  add({ key, value }: Fields): void {
    this.#keys.add(key);
    this.#values.add(value);
  }

  get warning(): string | null {
    if (!this.#values.mayBeBase64) return null;
    if (this.#keys.isEncodedText) {
      return `Keys and values are imported as they are, but ${etcdKeysAdvice}.`;
    }
    if (!this.#values.isEncodedText) return null;
    return 'The values are imported as they are, but look like base64, as in an export of Consul. Add "encoding":"base64" to decode them, or "encoding":"utf8" to keep them.';
  }
}

/** Counts how many texts of one field look like base64 of readable text. */
class Base64Counter {
  mayBeBase64 = true;
  /** The number of encoded texts minus the number of other texts. */
  #balance = 0;

  add(text: unknown): void {
    if (!this.mayBeBase64 || text === '') return;
    this.mayBeBase64 = isBase64(text);
    this.#balance += isEncodedText(text) ? 1 : -1;
  }

  get isEncodedText(): boolean {
    return this.mayBeBase64 && this.#balance > 0;
  }
}

function isBase64(text: unknown): text is string {
  return typeof text === 'string' && text.length % 4 === 0 && base64.test(text);
}

/** Whether this is base64 of readable text. */
function isEncodedText(text: unknown): boolean {
  if (!isBase64(text)) return false;
  const bytes = decodeValue(text.slice(0, sampleLength), 'base64');
  // The sample may end within a character.
  const decoded = new TextDecoder().decode(bytes, { stream: text.length > sampleLength });
  return /^(?:[^\p{C}\uFFFD]|\s)+$/u.test(decoded);
}
