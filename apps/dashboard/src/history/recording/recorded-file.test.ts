import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readRecording } from './read-recording.js';

/** Unlike `election.raftrec`, this file is never recorded again. */
const file = join(import.meta.dirname, '../../../test/recordings/0.1a.raftrec');

test('a recording of 0.1a opens, although it lacks the optional fields of the status, events and metrics', async () => {
  const { header, history, skipped } = await readRecording(new Blob([await readFile(file)]));
  expect([header.product, skipped]).toEqual(['0.1.0', 0]);
  expect([...history.nodes.keys()].sort()).toEqual(['n1', 'n2', 'n3']);
  expect(history.events.between(-Infinity, Infinity)).not.toEqual([]);
  for (const { trace, metrics } of history.nodes.values()) {
    expect(Math.min(trace.all().length, metrics.all().length)).toBeGreaterThan(0);
  }
});
