import { setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Failure, type HttpCluster, send } from '../clusters/http-cluster.js';
import { distantNetwork } from '../clusters/network.js';
import { httpSystems, quorateAndEtcd } from '../clusters/side-by-side.js';
import { type Row, type Run, withRange } from '../part.js';
import { median } from '../stats.js';

const signals = ['SIGKILL', 'SIGSTOP'] as const;
const maxMedianMs = 150;
const maxLongestMs = 600;
/** How long the cluster is under load before its leader fails. */
const warmUpMs = 500;
/** Interval in which a new write is sent to each remaining node. */
const probeMs = 5;
const timeoutMs = 30_000;
/** One-way delays between distant nodes. */
const distancesMs = [35, 75];
/** For a restarted node to connect to the other follower too. */
const reconnectMs = 2000;

/** Measures how long each system takes no writes after a failure of its leader. */
export async function failover(run: Run): Promise<Row[]> {
  const rows = await localFailovers(run);
  if (run.quick || process.platform !== 'linux') return rows;
  for (const delayMs of distancesMs) rows.push(...(await distantFailovers(run, delayMs)));
  return rows;
}

async function localFailovers({ dir, failovers, progress }: Run): Promise<Row[]> {
  const measured: { system: string; signal: Failure; ms: number }[] = [];
  for (let round = 1; round <= failovers; round++) {
    for (const system of httpSystems) {
      await using cluster = await system.start(dir);
      progress(`round ${round} of ${failovers}: ${cluster.name}`);
      for (const signal of signals) {
        measured.push({ system: cluster.name, signal, ms: await failoverMs(cluster, signal) });
      }
    }
  }
  const systems = [...new Set(measured.map(({ system }) => system))];
  return signals.flatMap((signal) =>
    systems.map((system) => {
      const own = measured.filter((one) => one.system === system && one.signal === signal);
      return failoverRow(
        system,
        signal,
        own.map(({ ms }) => ms),
      );
    }),
  );
}

/** Split votes are rare events, so each cluster loses its leader more often than on a local network. */
async function distantFailovers(
  { dir, failovers, progress }: Run,
  delayMs: number,
): Promise<Row[]> {
  const measured: DistantFailovers[] = [];
  for (const system of quorateAndEtcd) {
    await using cluster = await system.start(dir, distantNetwork(delayMs));
    progress(`${delayMs} ms each way: ${cluster.name}`);
    const own: DistantFailovers = { system: cluster.name, durations: [], terms: [] };
    while (own.terms.length <= 2 * failovers) {
      await sleep(reconnectMs);
      const term = await cluster.leaderTerm();
      own.durations.push(await failoverMs(cluster, 'SIGKILL'));
      own.terms.push((await cluster.leaderTerm()) - term);
    }
    measured.push(own);
  }
  return distantRows(delayMs, measured);
}

interface DistantFailovers {
  readonly system: string;
  readonly durations: number[];
  readonly terms: number[];
}

export function distantRows(delayMs: number, measured: readonly DistantFailovers[]): Row[] {
  const etcd = measured.find(({ system }) => system === 'etcd');
  return measured.map(({ system, durations, terms }) => {
    const inOneTerm = terms.filter((count) => count === 1).length;
    const isFast = etcd === undefined || median(durations) <= median(etcd.durations) / 2;
    const passed = isFast && inOneTerm >= 0.9 * terms.length;
    const target = { text: "half of etcd's median, and 90 % in one term", passed };
    return {
      name: `first write after SIGKILL, ${delayMs} ms each way: ${system}`,
      value: `${withRange(durations, ' ms')}; ${inOneTerm} of ${terms.length} in one term, at most ${Math.max(...terms)}`,
      ...(system === 'quorate' && { target }),
    };
  });
}

export function failoverRow(system: string, signal: Failure, durations: readonly number[]): Row {
  const [p50, longest] = [median(durations), Math.max(...durations)];
  const target = {
    text: `median ${maxMedianMs} ms, longest ${maxLongestMs} ms`,
    passed: p50 <= maxMedianMs && longest <= maxLongestMs,
  };
  return {
    name: `first write after ${signal}: ${system}`,
    value: withRange(durations, ' ms'),
    ...(system === 'quorate' && signal === 'SIGKILL' && { target }),
  };
}

/**
 * Stops the leader of a cluster under load. Returns the time from the signal to the first successful write that was
 * sent after the signal.
 */
async function failoverMs(cluster: HttpCluster, failure: Failure): Promise<number> {
  const stop = new AbortController();
  setMaxListeners(0, stop.signal);
  const load = backgroundLoad(cluster, stop.signal);
  await sleep(warmUpMs);
  const leader = await cluster.failLeader(failure);
  const durationMs = await firstWrite(cluster, leader.survivors, leader.at);
  stop.abort();
  await load;
  await leader.end();
  await cluster.restartKilled();
  return durationMs;
}

async function firstWrite(
  cluster: HttpCluster,
  urls: readonly string[],
  from: number,
): Promise<number> {
  const done = new AbortController();
  // Each pending write adds a listener to the signal.
  setMaxListeners(0, done.signal);
  return new Promise((resolve, reject) => {
    let count = 0;
    const timer = setInterval(() => {
      if (performance.now() - from > timeoutMs) {
        end(() => reject(new Error(`no write succeeded within ${timeoutMs} ms after the failure`)));
      }
      for (const url of urls) {
        send(url, cluster.write, `failover-${count++}`, done.signal)
          .then((response) => {
            if (response.ok) end(() => resolve(performance.now() - from));
          })
          // Writes fail until a new leader is elected.
          .catch(() => undefined);
      }
    }, probeMs);
    const end = (settle: () => void) => {
      clearInterval(timer);
      settle();
      done.abort();
    };
  });
}

/** Writes to all nodes, with 16 clients. */
async function backgroundLoad(cluster: HttpCluster, signal: AbortSignal): Promise<void> {
  const writer = async (at: number) => {
    for (let count = 0; !signal.aborted; count++) {
      const { urls } = cluster;
      const url = urls[(at + count) % urls.length];
      if (url === undefined) return;
      await send(url, cluster.write, `load-${at}-${count % 100}`, signal)
        .then((response) => response.arrayBuffer())
        .catch(() => undefined);
    }
  };
  await Promise.all(Array.from({ length: 16 }, (_, at) => writer(at)));
}
