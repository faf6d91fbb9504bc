import { isObject } from '@quorate/client/internals';
import type { z } from 'zod';
import { noRecord } from './bad-line.js';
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

const unclear =
  'the value may be text or base64. Keep all fields of a record from etcd or Consul, or add "encoding":"utf8" or "encoding":"base64" to your own';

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
    if (!isObject(record) || !('key' in record || 'Key' in record)) throw bad(noRecord);
    const schema: z.ZodType<Item> | null = list?.isOfEtcd
      ? EtcdRecord
      : formatOf(record, list !== null);
    if (schema === null) throw bad(unclear);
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

function describe(issue: z.core.$ZodIssue): string {
  if (issue.code === 'unrecognized_keys') {
    return `the field ${quotedStart(issue.keys[0] ?? '')} is unknown`;
  }
  return `"${issue.path.join('.')}" ${issue.message}`;
}
