import { setTimeout as sleep } from 'node:timers/promises';
import { io, type Socket } from 'socket.io-client';
import { QuorateCluster } from '../clusters/quorate.js';
import { wrkLoad } from '../load/wrk.js';
import { percent, type Row, type Run } from '../part.js';
import { median, quantile, uncertainty } from '../stats.js';

const minShareOfRate = 0.97;
/** How often the dashboard is opened during one load, and in all. */
const openings = 60;
const maxOpenings = 240;
/** Time between opening or closing the dashboard and a measurement, so that one-time compilation is not counted. */
const settleMs = 500;
/** Time in which wrk prepares its requests and reaches its rate. */
const warmUpMs = 3000;
const windowMs = 1000;
/** How much longer than all measurements the load runs. */
const marginSeconds = 10;

/** Measures writes with the dashboard open. Repeats the load, up to a limit, until the uncertainty is at most 1 %. */
export async function watched({ dir, keys, progress }: Run): Promise<Row[]> {
  await using cluster = await QuorateCluster.start(dir);
  const shares: number[] = [];
  do {
    progress(`writes with open and closed dashboard, ${shares.length} comparisons so far`);
    shares.push(...(await sharesOfRate(cluster, keys)));
  } while (uncertainty(shares) > 0.01 && shares.length < maxOpenings);
  const share = median(shares);
  return [
    {
      name: 'writes with the dashboard open',
      value: `${(100 * share).toFixed(1)} ± ${(100 * uncertainty(shares)).toFixed(1)} % of the rate with it closed`,
      target: { text: percent(minShareOfRate), passed: share >= minShareOfRate },
    },
    {
      name: `half of ${shares.length} comparisons`,
      value: `${percent(quantile(shares, 0.25))} to ${percent(quantile(shares, 0.75))}`,
    },
  ];
}

/**
 * Opens and closes the dashboard repeatedly during one long load. Compares each measurement with an open dashboard
 * to the mean of its two neighbours, so that changes in the speed of the machine cancel out.
 */
async function sharesOfRate(cluster: QuorateCluster, keys: number): Promise<number[]> {
  const windows = 2 * openings + 1;
  const seconds = Math.ceil((windows * (settleMs + windowMs)) / 1000) + marginSeconds;
  const end = performance.now() + seconds * 1000;
  const loadEnd = wrkLoad(cluster, { operation: 'writes', callers: 64, seconds, keys });
  await sleep(warmUpMs);
  const rates: number[] = [];
  for (let at = 0; at < windows; at++) {
    const viewers = at % 2 === 0 ? [] : await Promise.all(cluster.urls.map(watch));
    try {
      await sleep(settleMs);
      rates.push(await commitRate(cluster));
    } finally {
      for (const viewer of viewers) viewer.close();
    }
  }
  if (performance.now() > end) throw new Error('the load ended before the last measurement');
  await loadEnd;
  return Array.from({ length: openings }, (_, at) => {
    const [before = NaN, open = NaN, after = NaN] = rates.slice(2 * at);
    return (2 * open) / (before + after);
  });
}

/** Committed entries per second, measured for `windowMs`. */
async function commitRate(cluster: QuorateCluster): Promise<number> {
  const first = await cluster.leaderStatus();
  const startedAt = performance.now();
  await sleep(windowMs);
  const last = await cluster.leaderStatus();
  return ((last.commitIndex - first.commitIndex) * 1000) / (performance.now() - startedAt);
}

/** Connects to a node like the dashboard: subscribes to its status, events, metrics and trace. */
async function watch(url: string): Promise<Socket> {
  const socket = io(url, { transports: ['websocket'], reconnection: false });
  await new Promise<void>((resolve, reject) => {
    socket.on('connect', resolve);
    socket.on('connect_error', reject);
  });
  socket.emit('resume', { run: null, seq: 0 });
  socket.emit('trace', true);
  return socket;
}
