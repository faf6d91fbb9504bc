import { Etcd3 } from 'etcd3';
import { type KvCluster, send, value } from '../clusters/cluster.js';
import type { NatsCluster } from '../clusters/nats.js';
import { writeEachKey } from './calls.js';
import { openClient } from './node-clients.js';

interface GroupWriter {
  write(keys: readonly string[]): Promise<unknown>;
  close?(): unknown;
}

/** Writes each key once, in the fastest way. Without this, reads would be measured on missing keys, which are cheaper. */
export async function fill(
  cluster: KvCluster | NatsCluster,
  keys: number,
  first = 0,
): Promise<void> {
  const writer = await groupWriter(cluster);
  await writeEachKey((group) => writer.write(group), keys, first);
  await writer.close?.();
}

async function groupWriter(cluster: KvCluster | NatsCluster): Promise<GroupWriter> {
  if (cluster.name === 'quorate' || cluster.name === 'nats') {
    const client = await openClient(cluster);
    return {
      write: (keys) => Promise.all(keys.map((key) => client.set(key, value))),
      close: () => client.close(),
    };
  }
  const url = await cluster.leaderUrl();
  if (cluster.name === 'etcd') {
    const etcd = new Etcd3({ hosts: url });
    const put = (key: string) => ({
      request_put: { key: Buffer.from(key), value: Buffer.from(value) },
    });
    return { write: (keys) => etcd.kv.txn({ success: keys.map(put) }), close: () => etcd.close() };
  }
  const set = async (key: string) => {
    const answer = await send(url, cluster.write, key, AbortSignal.timeout(30_000));
    const text = await answer.text();
    if (!answer.ok) throw new Error(`${cluster.name} did not store ${key}: ${text}`);
  };
  return { write: (keys) => Promise.all(keys.map(set)) };
}
