import { setMaxListeners } from 'node:events';
import { type Failure, type KvCluster, send } from '../clusters/cluster.js';

/** How long the cluster is under load before its leader fails. */
const warmUpMs = 500;
/** Interval in which a new write is sent to each remaining node. */
const probeMs = 5;
const timeoutMs = 30_000;

/**
 * Stops the leader of a cluster under load. Returns the time from the signal to the first successful write that was
 * sent after it.
 */
export async function failoverMs(cluster: KvCluster, failure: Failure): Promise<number> {
  const stop = new AbortController();
  setMaxListeners(0, stop.signal);
  const load = backgroundLoad(cluster, stop.signal);
  await new Promise((resolve) => setTimeout(resolve, warmUpMs));
  const leader = await cluster.failLeader(failure);
  const durationMs = await firstWrite(cluster, leader.survivors, leader.at);
  stop.abort();
  await load;
  await leader.end();
  await cluster.restartKilled();
  return durationMs;
}

async function firstWrite(
  cluster: KvCluster,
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
async function backgroundLoad(cluster: KvCluster, signal: AbortSignal): Promise<void> {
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
