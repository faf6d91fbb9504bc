import type { KvCluster } from '../clusters/cluster.js';
import { Connection } from './connection.js';
import { keyOf } from './load.js';

const writers = 256;

/** Writes each key once. Without this, reads would be measured on missing keys, which are cheaper. */
export async function fill(cluster: KvCluster, keys: number): Promise<void> {
  let leader = await cluster.leaderUrl();
  let next = 0;
  const writer = async () => {
    const connection = new Connection();
    while (next < keys) {
      const key = keyOf(next++);
      for (let tries = 1; !(await connection.send(leader, cluster.write, key, 10_000)); tries++) {
        if (tries === 5) throw new Error(`${cluster.name} did not store ${key} in ${tries} tries`);
        leader = await cluster.leaderUrl();
      }
    }
    connection.close();
  };
  await Promise.all(Array.from({ length: writers }, writer));
}
