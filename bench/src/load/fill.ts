import { connect } from '@quorate/client';
import { Etcd3 } from 'etcd3';
import { type KvCluster, send, value } from '../clusters/cluster.js';
import { keyOf } from './load.js';

/** The most that etcd accepts in a transaction. */
const groupKeys = 128;
const writers = 4;

interface GroupWriter {
  write(keys: readonly string[]): Promise<unknown>;
  close?(): unknown;
}

/** Writes each key once, in the fastest way. Without this, reads would be measured on missing keys, which are cheaper. */
export async function fill(cluster: KvCluster, keys: number, first = 0): Promise<void> {
  const writer = groupWriter(cluster, await cluster.leaderUrl());
  let next = first;
  const writeGroups = async () => {
    while (next < keys) {
      await writer.write(
        Array.from({ length: Math.min(groupKeys, keys - next) }, () => keyOf(next++)),
      );
    }
  };
  await Promise.all(Array.from({ length: writers }, writeGroups));
  await writer.close?.();
}

function groupWriter(cluster: KvCluster, url: string): GroupWriter {
  if (cluster.name === 'quorate') {
    const client = connect(url);
    return {
      write: (keys) => Promise.all(keys.map((key) => client.set(key, value))),
      close: () => client.close(),
    };
  }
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
