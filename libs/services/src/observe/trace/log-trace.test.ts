import type { TraceRecord } from '@quorate/contract';
import type { LogRun, Marks } from '@quorate/raft';
import { beforeEach, expect, it } from 'vitest';
import { LogTrace } from './log-trace.js';

/** The parts of a Raft node that a `LogTrace` reads. */
class Node {
  log = { runs: (limit: number) => this.runs.slice(-limit) };

  constructor(private runs: readonly LogRun[] = []) {}

  get marks(): Marks {
    const [, last = 0, lastTerm = 0] = this.runs.at(-1) ?? [];
    return { last, lastTerm, durable: 0, commit: 0, applied: 0 };
  }

  setLog(...runs: LogRun[]): void {
    this.runs = runs;
  }
}

let records: TraceRecord[];
let node: Node;
let trace: LogTrace;

beforeEach(() => {
  records = [];
  node = new Node();
  trace = new LogTrace(node, (record) => records.push(record));
});

const runs = () => records.flatMap((record) => (record.kind === 'log' ? record.runs : []));

it('a few changes are recorded at once: the new entries, then the indexes', () => {
  node.setLog([1, 1, 1]);
  trace.current();
  node.setLog([1, 2, 1], [3, 3, 2]);
  trace.changed();
  trace.changed();
  expect(records).toMatchObject([
    {
      kind: 'log',
      whole: false,
      runs: [
        [2, 2, 1],
        [3, 3, 2],
      ],
    },
    { kind: 'mark', last: 3 },
  ]);
});

it('many changes are recorded together, and the last one is never lost', () => {
  for (let last = 1; last <= 500; last++) {
    node.setLog([1, last, 1]);
    trace.changed();
  }
  expect(records.length).toBeLessThan(200);
  trace.recordChanges(1);
  expect(records.at(-1)).toMatchObject({ kind: 'mark', last: 500 });
  expect(runs().at(-1)?.[1]).toBe(500);
});

it('entries that were replaced before they were recorded are left out', () => {
  node.setLog([1, 4, 1], [5, 6, 2]);
  trace.current();
  node.setLog([1, 2, 1], [3, 4, 3], [5, 5, 4]);
  trace.recordChanges(1);
  expect(runs()).toEqual([
    [3, 4, 3],
    [5, 5, 4],
  ]);
});

it('replaced entries are recorded, even if the log has the same length', () => {
  node.setLog([1, 4, 1]);
  trace.current();
  node.setLog([1, 3, 1], [4, 4, 2]);
  trace.recordChanges(1);
  expect(runs()).toEqual([[4, 4, 2]]);
});

it('the whole log is recorded after a snapshot has replaced it', () => {
  node.setLog([1, 2, 1]);
  trace.current();
  node.setLog([8, 8, 2]);
  trace.recordChanges(1);
  expect(records).toMatchObject([
    { kind: 'log', whole: true, runs: [[8, 8, 2]] },
    { kind: 'mark' },
  ]);
});
