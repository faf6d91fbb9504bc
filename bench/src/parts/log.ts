import { mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { fileLog, type LogStore, type LogWrite } from '@quorate/raft';
import { MeasuringPeriod, rawSyncs, threadedSyncs } from '../disk.js';
import { value, valueBytes } from '../load/load.js';
import { percent, type Row, type Run, whole } from '../part.js';
import { median, ratio } from '../stats.js';

const minShareOfPlainFile = 0.7;
/** Entries per write and sync. */
const logBatch = 128;
/** Compacts the log as often as a node with default limits does, and keeps as many entries. */
const snapshotEntries = 100_000;
const trailingEntries = 10_000;

/** Compares the log store with a plain file. */
export async function log({ dir, quick, progress }: Run): Promise<Row[]> {
  progress('the log store, and a plain file');
  const [raw, threaded, store]: [number[], number[], number[]] = [[], [], []];
  for (let round = 1; round <= (quick ? 1 : 7); round++) {
    raw.push(rawSyncs(dir, logBatch * valueBytes, 1) * logBatch);
    threaded.push((await threadedSyncs(dir, logBatch * valueBytes, 1)) * logBatch);
    store.push(await logStoreRate(dir, 2));
  }
  const share = ratio(store, raw);
  return [
    {
      name: `log store, batches of ${logBatch}`,
      value: `${whole(median(store))} entries/s, ${percent(share)} of a plain file`,
      target: { text: percent(minShareOfPlainFile), passed: share >= minShareOfPlainFile },
    },
    { name: 'plain file', value: `${whole(median(raw))} entries/s` },
    { name: 'plain file, written by a thread', value: `${whole(median(threaded))} entries/s` },
  ];
}

/**
 * Entries per second that the log store makes durable. Before the measurement the log is filled and compacted, so
 * that it can reuse files, as the plain file of the comparison is preallocated.
 */
async function logStoreRate(parent: string, seconds: number): Promise<number> {
  const dir = await mkdtemp(join(parent, 'log-'));
  const store = fileLog({ dir });
  try {
    await store.open('bench');
    await store.adopt('bench');
    const first = await write(store, 0, (entries) => entries < 2 * snapshotEntries);
    const period = new MeasuringPeriod(seconds);
    const last = await write(store, first, (entries) =>
      period.continues((entries - first) * value.length),
    );
    return period.perSecond(last - first);
  } finally {
    await store.close();
    await rm(dir, { recursive: true, force: true });
  }
}

/**
 * Writes batches after the entry `after` while `continues` returns true, as a node does: starts the next write as
 * soon as the store accepts it, and compacts the log. Returns the last index once all writes are durable.
 */
async function write(
  store: LogStore,
  after: number,
  continues: (last: number) => boolean,
): Promise<number> {
  const data = Buffer.from(value);
  const pending: Promise<void>[] = [];
  let compacted = Promise.resolve();
  let last = after;
  while (continues(last)) {
    while (pending.length > 0 && !store.takesBeside(logBatch * data.length)) await pending.shift();
    const entries = Array.from({ length: logBatch }, (_, at) => ({
      index: last + at + 1,
      term: 1,
      type: 'command' as const,
      data,
    }));
    const write: LogWrite = { id: last, hardState: null, base: null, commit: last, entries };
    pending.push(store.write([write]));
    last += logBatch;
    if (last % snapshotEntries < logBatch) {
      await compacted;
      compacted = store.compact(last - trailingEntries);
    }
  }
  await Promise.all([...pending, compacted]);
  return last;
}
