import { isObject } from '@quorate/client/internals';
import type { z } from 'zod';
import { etcdKeysAdvice, isEncodedText } from './base64-check.js';
import { plainObjectProblem } from './other-files.js';
import { type PlacedRecord, recordsIn } from './records-in.js';
import { ConsulAnswerRecord, ConsulRecord, EtcdRecord, OwnRecord, type Fields } from './records.js';
import { quotedStart } from './text.js';

export interface Item {
  readonly key: string;
  readonly value: Uint8Array;
  readonly ttlMs?: number | undefined;
}

/** A record of the input, with its key and value. */
export interface Entry extends PlacedRecord {
  readonly item: Item;
  readonly record: Fields;
  /** `text` is a line without an `encoding`. */
  readonly format: 'etcd' | 'text' | 'other';
}

/** An object without any of these is no attempt at a record. */
const recordFields = ['key', 'value', 'Key', 'Value'];

/** The keys and values of an input that `checkImport` has accepted. */
export function* itemsIn(text: string): Generator<Item> {
  for (const { item } of entriesIn(text)) yield item;
}

/**
 * The records in the output of `quorate export`, `consul kv export` or `etcdctl get -w json`, or in
 * the HTTP responses of Consul and etcd.
 * @throws BadLine
 */
export function* entriesIn(text: string): Generator<Entry> {
  for (const { record, list, bad } of recordsIn(text)) {
    if (!isObject(record)) throw bad('it is not an object such as {"key":"a","value":"1"}');
    if (list === null && !recordFields.some((name) => name in record)) {
      throw bad(plainObjectProblem);
    }
    const schema: z.ZodType<Item> | null = list?.isOfEtcd
      ? EtcdRecord
      : formatOf(record, list !== null);
    if (schema === null) throw bad(whyUnclear(record));
    const parsed = schema.safeParse(record);
    if (!parsed.success) throw bad(parsed.error.issues.map(describe).join('; '));
    const { key, value, ttlMs } = parsed.data;
    const isText = schema === OwnRecord && !('encoding' in record);
    const format = schema === EtcdRecord ? 'etcd' : isText ? 'text' : 'other';
    yield { item: { key, value, ttlMs }, record, format, list, bad };
  }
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
  if (issue.code === 'unrecognized_keys') {
    return `the field ${quotedStart(issue.keys[0] ?? '')} is unknown`;
  }
  return `"${issue.path.join('.')}" ${issue.message}`;
}
