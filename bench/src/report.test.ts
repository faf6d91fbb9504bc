import { expect, test } from 'vitest';
import { type HttpFigure, httpRows, type Setup } from './parts/http.js';
import { report } from './report.js';

const client = 'Quorate with quorate/client';

function rounds(setup: Setup, rates: number[], rest: Partial<HttpFigure> = {}): HttpFigure[] {
  const usage = { isBeside: false, nodeMicros: 1, clientMicros: 1, errors: 0 };
  const load = { setup, operation: 'writes', callers: 1, p50: 1, p99: 2, ...usage } as const;
  return rates.map((rate) => ({ ...load, rate, ...rest }));
}

function readmeTableOf(figures: HttpFigure[]): string | undefined {
  const text = report('', [{ part: 'http', withheld: null, rows: httpRows(figures) }]);
  return text.split('## For the README\n\n')[1];
}

test("the README's table has the median and the range of each npm client, with Quorate first", () => {
  const figures = [
    ...rounds('etcd with etcd3', [410, 390, 400]),
    ...rounds(client, [612.4, 500, 700]),
    ...rounds(client, [1, 2, 3], { callers: 8 }),
    ...rounds(client, [30_149, 29_000, 31_000], { operation: 'reads', callers: 256 }),
    ...rounds('the floor', [1, 2, 3]),
  ];
  expect(readmeTableOf(figures)?.split('\n')).toEqual([
    '| operations/s                | writes, 1 client | reads, 256 clients     |',
    '| --------------------------- | ---------------- | ---------------------- |',
    '| Quorate with quorate/client | 612 (500–700)    | 30,100 (29,000–31,000) |',
    '| etcd with etcd3             | 400 (390–410)    |                        |',
  ]);
});

test.each([
  ['fewer than three rounds', rounds(client, [1, 2])],
  ['errors', rounds(client, [1, 2, 3], { errors: 1 })],
])("a load with %s is not in the README's table", (_what, figures) => {
  expect(readmeTableOf(figures)).toBeUndefined();
});
