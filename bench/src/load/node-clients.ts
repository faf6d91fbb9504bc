import { Kvm } from '@nats-io/kv';
import { connect as connectNats } from '@nats-io/transport-node';
import { connect } from '@quorate/client';
import { Etcd3 } from 'etcd3';
import type { KvCluster } from '../clusters/cluster.js';
import { natsBucket, type NatsCluster } from '../clusters/nats.js';
import { type KeyClient, measureCalls } from './calls.js';
import type { Load, OutcomeWithLongest } from './load.js';

/** Longer than a run, so that reads find all keys. */
const withTtl = { ttlMs: 24 * 60 * 60 * 1000 };

/** An npm client that is connected to the leader. */
export interface NodeClient extends KeyClient {
  close(): unknown;
}

export async function openClient(cluster: KvCluster | NatsCluster): Promise<NodeClient> {
  if (cluster.name === 'nats') return openNats(await cluster.leaderAddress());
  const url = await cluster.leaderUrl();
  return cluster.name === 'etcd' ? openEtcd3(url) : connect(url);
}

/** A load of the system's npm client. */
export async function clientLoad(
  cluster: KvCluster | NatsCluster,
  load: Load,
): Promise<OutcomeWithLongest> {
  const client = await openClient(cluster);
  return measureCalls(client, load).finally(() => client.close());
}

/** A load of Quorate's client in which each write has a TTL. */
export async function ttlLoad(cluster: KvCluster, load: Load): Promise<OutcomeWithLongest> {
  const db = connect(await cluster.leaderUrl());
  const client: KeyClient = {
    set: (key, text) => db.set(key, text, withTtl),
    get: (key) => db.get(key),
  };
  return measureCalls(client, load).finally(() => db.close());
}

function openEtcd3(url: string): NodeClient {
  const etcd = new Etcd3({ hosts: url });
  return {
    set: (key, text) => etcd.put(key).value(text).exec(),
    get: (key) => etcd.get(key).string(),
    close: () => etcd.close(),
  };
}

async function openNats(address: string): Promise<NodeClient> {
  const connection = await connectNats({ servers: address });
  const bucket = await new Kvm(connection).open(natsBucket, { allow_direct: true });
  return {
    set: (key, text) => bucket.put(key, text),
    get: async (key) => (await bucket.get(key))?.string() ?? null,
    close: () => connection.close(),
  };
}
