import type { Figures } from '../figures.js';
import { operations } from '../load/load.js';
import { logBatch } from '../plan.js';
import { median, quantile, spread } from '../stats.js';
import { medianOutcome, roundsOf } from './comparison.js';
import { coordinationRows } from './coordination.js';
import { largeStoreTable } from './large-store.js';
import { quietTable } from './quiet.js';
import { table } from './table.js';
import { checkTargets } from './targets.js';

/** The results as tables in Markdown that are also readable in a terminal. */
export function report(figures: Figures): string {
  return [
    machine(figures),
    http(figures),
    quietTable(figures),
    failovers(figures),
    largeStoreTable(figures),
    library(figures),
    others(figures),
    targets(figures),
  ]
    .filter((part) => part !== '')
    .join('\n\n');
}

function machine({ machine: m, withheld }: Figures): string {
  const shares = Object.entries(withheld).flatMap(([part, share]) =>
    share === null ? [] : `${part} ${(share * 100).toFixed(0)} %`,
  );
  return (
    `${m.cores} cores (${m.cpu}), ${m.memoryGiB} GiB, Node ${m.node}, ` +
    `${m.etcd === null ? 'no etcd' : `etcd ${m.etcd}`}, ` +
    `${m.hashicorp === null ? 'no hashicorp/raft' : `hashicorp/raft ${m.hashicorp}`}, ` +
    `${m.nats === null ? 'no NATS' : `NATS ${m.nats}`}, ` +
    `etcd3 ${m.etcd3}, @nats-io/kv ${m.natsClient}. ` +
    `Disk: ${m.fdatasyncs} fdatasync/s.` +
    (shares.length === 0
      ? ''
      : `\nProcessor time that the host used for others: ${shares.join(', ')}.`)
  );
}

function http(figures: Figures): string {
  const { http: all, plan } = figures;
  if (all === undefined) return '';
  const lines = new Map(all.map((one) => [`${one.callers} ${one.setup}`, one]));
  const rows = [...lines.values()].map(({ setup, callers }) => {
    const cells = operations.flatMap((operation) => {
      const rounds = roundsOf(figures, setup, operation, callers);
      if (rounds.length === 0) return ['', '', ''];
      const { rate, p50, p99, errors } = medianOutcome(rounds);
      return [
        errors === 0 ? whole(rate) : `${whole(rate)} (${errors} errors)`,
        `${p50.toFixed(2)}, ${p99.toFixed(p99 < 10 ? 2 : 1)}`,
        `${whole(100 * spread(rounds.map((round) => round.rate)))} %`,
      ];
    });
    return [String(callers), setup, ...cells];
  });
  const columns = operations.flatMap((operation) => [`${operation}/s`, 'p50, p99 ms', 'spread']);
  const load = `${plan.loadKeys} random keys. Medians of ${plan.rounds} × ${plan.seconds} s; the spread is the range of their rates.`;
  return `${load}\n\n${table(['callers', 'system and client', ...columns], rows)}`;
}

function failovers({ failover, outage, plan }: Figures): string {
  const all = {
    'SIGKILL, first write': failover?.SIGKILL,
    'SIGSTOP, first write': failover?.SIGSTOP,
    'SIGKILL, last of 256 clients': outage,
  };
  const cell = (ms: readonly number[]) =>
    ms.length === 0 ? '-' : `${whole(median(ms))} ms (${whole(Math.max(...ms))})`;
  const rows = Object.entries(all).flatMap(([what, ms]) =>
    ms ? [[what, cell(ms.quorate), cell(ms.etcd), cell(ms.hashicorp)]] : [],
  );
  const head = [
    `failover: median (longest) of ${plan.failovers}`,
    'Quorate',
    'etcd',
    'hashicorp/raft',
  ];
  return rows.length === 0 ? '' : table(head, rows);
}

function library({ library: all }: Figures): string {
  if (all === undefined) return '';
  const rows = all.map(({ bytes, outstanding, rounds }) => {
    const { rate, p50, p99 } = medianOutcome(rounds);
    return [String(bytes), String(outstanding), whole(rate), p50.toFixed(2), p99.toFixed(2)];
  });
  return table(['library, bytes', 'outstanding', 'commands/s', 'p50 ms', 'p99 ms'], rows);
}

function others(figures: Figures): string {
  const { log, restart, million, watched, soak } = figures;
  const rows = coordinationRows(figures);
  if (log) {
    rows.push(
      [`log store, batches of ${logBatch}`, `${whole(median(log.store))} entries/s`],
      [
        'plain file',
        `${whole(median(log.raw))} entries/s; written by a thread ${whole(median(log.threaded))}`,
      ],
    );
  }
  if (restart) rows.push([`restart, ${restart.entries} entries`, `${whole(restart.ms)} ms`]);
  if (million) {
    rows.push(
      [`memory with ${million.keys} keys`, megabytes(million.rssBytes)],
      [
        'snapshot of these keys',
        `${whole(million.snapshotMs)} ms, ${megabytes(million.snapshotBytes)}, longest pause ${million.pauseMs.toFixed(1)} ms`,
      ],
      [
        'installing the snapshot on a new node',
        `${whole(million.installMs)} ms, ${million.installMBps.toFixed(0)} MB/s`,
      ],
    );
  }
  if (watched) {
    const shares = watched.map(({ share }) => share * 100);
    const [low, middle, high] = [0.25, 0.5, 0.75].map((part) => quantile(shares, part).toFixed(0));
    rows.push([
      'writes with the dashboard open',
      `${middle} % of the rate with it closed; half of ${watched.length} comparisons: ${low} to ${high} %`,
    ]);
  }
  if (soak) {
    const [first, last] = [soak.slices[0], soak.slices.at(-1)];
    rows.push([
      'soak',
      `memory ${megabytes(first?.rssBytes ?? NaN)} at the start, ${megabytes(last?.rssBytes ?? NaN)} at the end`,
    ]);
  }
  return rows.length === 0 ? '' : table(['measured', ''], rows);
}

function targets(figures: Figures): string {
  const all = checkTargets(figures);
  if (all.length === 0) return '';
  const rows = all.map(({ what, target, measured, passed }) => [
    passed ? 'passed' : 'MISSED',
    what,
    target,
    measured,
  ]);
  return table(['', 'what', 'target', 'measured'], rows);
}

const whole = (number: number): string => String(Math.round(number));
const megabytes = (bytes: number): string => `${Math.round(bytes / 2 ** 20)} MiB`;
