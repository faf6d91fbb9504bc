import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { type Client, connect } from '@quorate/client';
import { root } from '@quorate/test-kit';
import { directNetwork } from '../clusters/network.js';
import { pauseMeter, QuorateCluster } from '../clusters/quorate.js';
import { keyOf, keyPrefix, value, writeEachKey } from '../load/load.js';
import { type Row, type Run, withRange } from '../part.js';
import { median, ratio } from '../stats.js';

const keys = 20_000;
const wrong = value.toUpperCase();
const maxUndoRatio = 2;
const maxPauseMs = 20;

/** Milliseconds in each round. */
interface Times {
  readonly imports: number[];
  readonly undos: number[];
  readonly searches: number[];
  readonly pauses: number[];
}

/** Measures `quorate undo` beside the import that it undoes, and a search of a full history. */
export async function history({ dir, rounds, progress }: Run): Promise<Row[]> {
  await using cluster = await QuorateCluster.start(dir, directNetwork, { nodeOptions: pauseMeter });
  const url = await cluster.leaderUrl();
  await using db = connect(url);
  const program = [join(root, 'apps/cli/bin/quorate.js'), '--url', url];
  const timeOf = (...args: string[]) =>
    timed(() => promisify(execFile)(process.execPath, [...program, ...args]));
  const lastIndex = async () => (await db.txn({})).index;
  const times: Times = { imports: [], undos: [], searches: [], pauses: [] };

  progress(`an import of ${keys} keys, and its undo`);
  await setEach(db, keys, value);
  const file = join(dir, 'wrong.jsonl');
  const lineOf = (at: number) => JSON.stringify({ key: keyOf(at), value: wrong, encoding: 'utf8' });
  await writeFile(file, Array.from({ length: keys }, (_, at) => lineOf(at)).join('\n'));
  for (let round = 0; round < rounds; round++) {
    const from = (await lastIndex()) + 1;
    times.imports.push(await timeOf('import', file));
    const range = ['--from', String(from), '--to', String(await lastIndex())];
    times.undos.push(await timeOf('undo', '--prefix', keyPrefix, ...range));
  }

  // The smallest changes are the most numerous, so they take longest to search.
  progress('a search for one key in a full history');
  const start = await lastIndex();
  while ((await db.history(keyOf(0), { limit: 1 })).completeFrom <= start) {
    await setEach(db, keys, '');
  }
  for (let round = 0; round < rounds; round++) {
    await cluster.longestPause();
    times.searches.push(await timed(() => db.history(keyOf(keys))));
    times.pauses.push(await cluster.longestPause());
  }
  return historyRows(times);
}

export function historyRows({ imports, undos, searches, pauses }: Times): Row[] {
  const undoRatio = ratio(undos, imports);
  return [
    { name: `import of ${keys} keys`, value: withRange(imports, ' ms') },
    {
      name: 'its undo',
      value: `${withRange(undos, ' ms')}, ×${undoRatio.toFixed(2)}`,
      target: { text: `at most ×${maxUndoRatio}`, passed: undoRatio <= maxUndoRatio },
    },
    { name: 'search of a full history for one key', value: withRange(searches, ' ms') },
    {
      name: "the node's longest pause in that search",
      value: withRange(pauses, ' ms'),
      target: { text: `at most ${maxPauseMs} ms`, passed: median(pauses) <= maxPauseMs },
    },
  ];
}

function setEach(db: Client, count: number, text: string): Promise<void> {
  return writeEachKey((group) => Promise.all(group.map((key) => db.set(key, text))), count);
}

async function timed(work: () => Promise<unknown>): Promise<number> {
  const startedAt = performance.now();
  await work();
  return performance.now() - startedAt;
}
