import { isObject } from '@quorate/client/internals';
import type { z } from 'zod';
import { BadLine } from './bad-line.js';
import { etcdKeysAdvice, isEncodedText } from './base64-check.js';
import { documentsIn, type JsonDocument } from './documents.js';
import { ConsulAnswerRecord, ConsulRecord, EtcdRecord, OwnRecord, type Fields } from './records.js';
import { jsonOf } from './text.js';

export interface Item {
  readonly key: string;
  readonly value: Uint8Array;
  readonly ttlMs?: number | undefined;
}

/** A record of the input, with its key and value. */
export interface Entry {
  readonly item: Item;
  readonly record: Fields;
  /** `text` is a line without an `encoding`. */
  readonly format: 'etcd' | 'text' | 'other';
  /** The JSON value that lists this record; null if the record is a value by itself. */
  readonly list: JsonDocument | null;
  /** Makes an error that names this record's line. */
  readonly bad: (problem: string) => BadLine;
}

type RecordWithPath = readonly [record: unknown, path: (string | number)[]];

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
  for (const document of documentsIn(text)) {
    for (const [record, path] of recordsIn(document)) {
      const list = path.length === 0 ? null : document;
      const bad = (problem: string) => {
        const entry = list === null ? '' : `entry ${Number(path.at(-1)) + 1}: `;
        return new BadLine(document.lineOf(path), entry + problem);
      };
      if (!isObject(record)) throw bad('it is not an object such as {"key":"a","value":"1"}');
      const schema: z.ZodType<Item> | null =
        path[0] === 'kvs' ? EtcdRecord : formatOf(record, list !== null);
      if (schema === null) throw bad(whyUnclear(record));
      const parsed = schema.safeParse(record);
      if (!parsed.success) throw bad(parsed.error.issues.map(describe).join('; '));
      const { key, value, ttlMs } = parsed.data;
      const isText = schema === OwnRecord && !('encoding' in record);
      const format = schema === EtcdRecord ? 'etcd' : isText ? 'text' : 'other';
      yield { item: { key, value, ttlMs }, record, format, list, bad };
    }
  }
}

function recordsIn(document: JsonDocument): RecordWithPath[] {
  const { value } = document;
  if (Array.isArray(value)) return value.map((record, at) => [record, [at]]);
  const isEtcdOutput =
    isObject(value) && !('key' in value) && ('header' in value || 'kvs' in value);
  if (!isEtcdOutput) return [[value, []]];

  const { kvs = [] } = value;
  if (!Array.isArray(kvs)) throw new BadLine(document.lineOf(['kvs']), '"kvs" must be an array');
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
