import { isObject } from '@quorate/client/internals';
import { type BadLine, noRecord } from './bad-line.js';
import { JsonCursor } from './json-cursor.js';

/** An array of records, or a response of etcd. */
export interface RecordList {
  readonly isOfEtcd: boolean;
  /** Whether etcd has left keys out. It is known only after the list's last record. */
  hasMore: boolean;
}

/** A JSON value in a place where a record belongs. */
export interface PlacedRecord {
  readonly record: unknown;
  /** null if the record is a value by itself. */
  readonly list: RecordList | null;
  /** Makes an error that names this record's line. */
  readonly bad: (problem: string) => BadLine;
}

/** A response of etcd has only these fields, in any order. */
const etcdStart = /\{\s*"(header|kvs|more|count)"/y;

/** Yields the records of an input one by one, so that the first wrong one ends the reading. @throws BadLine */
export function* recordsIn(text: string): Generator<PlacedRecord> {
  const cursor = new JsonCursor(text);
  while (cursor.next !== undefined) {
    if (cursor.next === '[') yield* listed(cursor, { isOfEtcd: false, hasMore: false });
    else if (cursor.isAt(etcdStart)) yield* inEtcdResponse(cursor);
    else yield nextRecord(cursor, null, '');
  }
}

function* listed(cursor: JsonCursor, list: RecordList): Generator<PlacedRecord> {
  for (const position of cursor.elements()) {
    yield nextRecord(cursor, list, `entry ${position + 1}: `);
  }
}

function* inEtcdResponse(cursor: JsonCursor): Generator<PlacedRecord> {
  const start = cursor.offset;
  const list = { isOfEtcd: true, hasMore: false };
  let isResponse = false;
  for (const name of cursor.fields()) {
    if (name === 'kvs') {
      if (cursor.next !== '[') throw cursor.bad(cursor.offset, '"kvs" must be an array');
      isResponse = true;
      yield* listed(cursor, list);
      continue;
    }
    const value = cursor.value();
    if (name === 'header' && isObject(value)) isResponse = true;
    else if (name === 'more' && typeof value === 'boolean') list.hasMore = value;
    else if (name !== 'count' || !['number', 'string'].includes(typeof value)) {
      throw cursor.bad(start, noRecord);
    }
  }
  if (!isResponse) throw cursor.bad(start, noRecord);
}

function nextRecord(cursor: JsonCursor, list: RecordList | null, place: string): PlacedRecord {
  const start = cursor.offset;
  const bad = (problem: string) => cursor.bad(start, place + problem);
  return { record: cursor.value(), list, bad };
}
