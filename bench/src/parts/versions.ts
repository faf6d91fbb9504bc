import { EmbeddedCluster } from '../clusters/in-process.js';
import { QuorateCluster } from '../clusters/quorate.js';
import { type Row, type Run, whole, withRange } from '../part.js';
import { median } from '../stats.js';
import { type HttpFigure, loadRow, measureRounds, roundsOfEachLoad } from './http.js';

/** Compares Quorate's loads of the part `http` with those of another version, in short rounds. */
export async function versions(run: Run): Promise<Row[]> {
  if (run.beside === undefined) return [{ name: 'skipped', value: 'it needs --beside' }];
  const checkouts = [undefined, run.beside];
  const starts = [
    ...checkouts.map((checkout) => () => QuorateCluster.start(run.dir, undefined, { checkout })),
    ...checkouts.map((checkout) => () => EmbeddedCluster.start(run.dir, checkout)),
  ];
  return versionRows(await measureRounds({ ...run, seconds: 1 }, starts, [1, 8, 256]));
}

export function versionRows(figures: readonly HttpFigure[]): Row[] {
  const others = roundsOfEachLoad(figures.filter(({ isBeside }) => isBeside));
  return roundsOfEachLoad(figures.filter(({ isBeside }) => !isBeside)).map((rounds, load) => {
    const times = (field: 'rate' | 'nodeMicros' | 'clientMicros') =>
      withRange(rounds.map((one, at) => one[field] / (others[load]?.[at]?.[field] ?? NaN)));
    const cpu = (field: 'nodeMicros' | 'clientMicros') =>
      `${whole(median(rounds.map((one) => one[field])))} µs, ×${times(field)}`;
    const errors = [...rounds, ...(others[load] ?? [])].reduce((sum, one) => sum + one.errors, 0);
    const parts = [
      `${whole(median(rounds.map(({ rate }) => rate)))}/s, ×${times('rate')}`,
      `CPU of the nodes ${cpu('nodeMicros')}`,
      ...(rounds[0].setup.includes('wrk') ? [] : [`of the client ${cpu('clientMicros')}`]),
      `${errors} errors`,
    ];
    return { name: loadRow(rounds).name, value: parts.join('; ') };
  });
}
