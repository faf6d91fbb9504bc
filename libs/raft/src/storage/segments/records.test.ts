import { describe, expect, test } from 'vitest';
import { EntryBatch } from '../../core/entry-batch.js';
import { entryOf, logWrite } from '../../testing/writes.js';
import { LogImage } from '../log-image.js';
import { readRecords, recordsBytes, writeRecords } from './records.js';

const entries = [entryOf(1, 1, 'one'), entryOf(2, 1, ''), entryOf(3, 2, 'three', 'session')];

describe('the records of a frame', () => {
  test('are read as they were written', () => {
    const hardState = { term: 2, votedFor: 'n3' };
    const batch = [logWrite({ hardState, entries: entries.slice(0, 2) }), logWrite({ entries })];
    const content = { batch, commit: 1 };
    const body = Buffer.alloc(recordsBytes(content));
    expect(writeRecords(body, 0, content)).toBe(body.length);
    const image = new LogImage();
    readRecords(body, image);
    expect(image).toMatchObject({ hardState, commitIndex: 1 });
    expect(EntryBatch.of([...image.entries])).toEqual(EntryBatch.of(entries));
  });
});
