import { Agent, request } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import type { HttpCluster, KeyedRequest } from '../clusters/http-cluster.js';
import { httpSystems } from '../clusters/side-by-side.js';
import { keyOf } from '../load/load.js';
import { percent, type Row, type Run, whole } from '../part.js';
import { median } from '../stats.js';

/** The longest outage, as a share of the time that the clients of etcd wait. */
const maxShareOfEtcd = 1 / 3;
const clientCount = 256;
/** How long the clients write before the leader is killed. */
const warmUpMs = 1000;
/** A client that has waited this long for an answer asks another node. */
const answerMs = 1000;
/** Pause of a client after a failed write. */
const retryMs = 50;
const timeoutMs = 60_000;

/** Measures how long the last of many clients waits after a failure of the leader. */
export async function outage({ dir, failovers, progress }: Run): Promise<Row[]> {
  const durations: Record<string, number[]> = {};
  for (const system of httpSystems) {
    await using cluster = await system.start(dir);
    for (let at = 1; at <= failovers; at++) {
      progress(`${at} of ${failovers}: ${cluster.name}`);
      (durations[cluster.name] ??= []).push(await outageMs(cluster));
    }
  }
  return outageRows(durations);
}

export function outageRows(durations: Readonly<Record<string, number[]>>): Row[] {
  const { etcd } = durations;
  const text = `${percent(maxShareOfEtcd)} of the time of etcd`;
  return Object.entries(durations).map(([system, ms]) => ({
    name: `write of the last of ${clientCount} clients after SIGKILL: ${system}`,
    value: `median ${whole(median(ms))} ms, longest ${whole(Math.max(...ms))} ms of ${ms.length}`,
    ...(system === 'quorate' &&
      etcd && { target: { text, passed: median(ms) <= median(etcd) * maxShareOfEtcd } }),
  }));
}

/**
 * Kills the leader while many clients write to it without a pause. Returns the time from the kill until each client
 * has the acknowledgement of a write that it sent after the kill.
 */
async function outageMs(cluster: HttpCluster): Promise<number> {
  const leader = await cluster.leaderUrl();
  const origins = [leader, ...cluster.urls.filter((url) => url !== leader)];
  let killedAt = Infinity;
  let endedAt = Infinity;
  let waiting = clientCount;

  /** Writes until all clients are served again, because clients do not stop after their first success. */
  const write = async (at: number) => {
    // Each client has one connection of its own, which stays open between requests.
    const agent = new Agent({ keepAlive: true, maxSockets: 1 });
    let origin = leader;
    let isWaiting = true;
    for (let failures = 0; waiting > 0;) {
      const sentAt = performance.now();
      if (sentAt - killedAt > timeoutMs) break;
      if (await succeeds(agent, origin, cluster.write, keyOf(at))) {
        if (!isWaiting || sentAt < killedAt) continue;
        isWaiting = false;
        waiting -= 1;
        if (waiting === 0) endedAt = performance.now();
      } else {
        failures += 1;
        origin = origins[(at + failures) % origins.length] ?? leader;
        await sleep(retryMs);
      }
    }
    agent.destroy();
  };

  const writers = Promise.all(Array.from({ length: clientCount }, (_, at) => write(at)));
  await sleep(warmUpMs);
  const killed = await cluster.failLeader('SIGKILL');
  killedAt = killed.at;
  await killed.end();
  await writers;
  if (waiting > 0) {
    throw new Error(
      `${cluster.name}: ${waiting} clients could not write ${timeoutMs / 1000} s after the kill`,
    );
  }
  await cluster.restartKilled();
  return endedAt - killedAt;
}

/** Returns whether the answer reports success. Failed connections and late answers count as failures. */
function succeeds(
  agent: Agent,
  origin: string,
  { method, path, body, contentType }: KeyedRequest,
  key: string,
): Promise<boolean> {
  return new Promise((resolve) => {
    const headers = contentType === null ? {} : { 'content-type': contentType };
    const sent = request(`${origin}${path(key)}`, { method, headers, agent });
    const timer = setTimeout(() => sent.destroy(), answerMs);
    sent.on('response', (response) => {
      response.on('end', () =>
        resolve(response.statusCode !== undefined && response.statusCode < 300),
      );
      response.resume();
    });
    sent.on('error', () => resolve(false));
    sent.on('close', () => {
      clearTimeout(timer);
      resolve(false);
    });
    sent.end(body(key) ?? undefined);
  });
}
