import { setTimeout as sleep } from 'node:timers/promises';
import type { KvCluster } from '../clusters/cluster.js';
import { Connection } from '../load/connection.js';
import { keyOf } from '../load/load.js';

const clientCount = 256;
/** How long the clients write before the leader is killed. */
const warmUpMs = 1000;
/** A client that has waited this long for an answer asks another node. */
const answerMs = 1000;
/** Pause of a client after a failed write. */
const retryMs = 50;
const timeoutMs = 60_000;

/**
 * Kills the leader while many clients write to it without a pause. Returns the time from the kill until each client
 * has the acknowledgement of a write that it sent after the kill.
 */
export async function outageMs(cluster: KvCluster): Promise<number> {
  const leader = await cluster.leaderUrl();
  const origins = [leader, ...cluster.urls.filter((url) => url !== leader)];
  let killedAt = Infinity;
  let endedAt = Infinity;
  let waiting = clientCount;

  /** Writes until all clients are served again, because clients do not stop after their first success. */
  const write = async (at: number) => {
    const client = new Connection();
    let origin = leader;
    let isWaiting = true;
    for (let failures = 0; waiting > 0;) {
      const sentAt = performance.now();
      if (sentAt - killedAt > timeoutMs) break;
      if (await client.send(origin, cluster.write, keyOf(at), answerMs)) {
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
    client.close();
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
