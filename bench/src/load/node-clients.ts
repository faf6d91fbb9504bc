import { createHistogram } from 'node:perf_hooks';
import { connect } from '@quorate/client';
import { Etcd3 } from 'etcd3';
import { type KvCluster, value } from '../clusters/cluster.js';
import { keyOf, type Load, type OutcomeWithLongest } from './load.js';

interface KeyClient {
  set(key: string, value: string): Promise<unknown>;
  get(key: string): Promise<string | null>;
}

export async function clientLoad(cluster: KvCluster, load: Load): Promise<OutcomeWithLongest> {
  const client = connect(await cluster.leaderUrl());
  return measureCalls(client, load).finally(() => client.close());
}

export async function etcd3Load(cluster: KvCluster, load: Load): Promise<OutcomeWithLongest> {
  const etcd = new Etcd3({ hosts: await cluster.leaderUrl() });
  const client: KeyClient = {
    set: (key, text) => etcd.put(key).value(text).exec(),
    get: (key) => etcd.get(key).string(),
  };
  return measureCalls(client, load).finally(() => etcd.close());
}

/** All callers share the client, as in an application. A read counts only if it returns the stored value. */
export async function measureCalls(
  client: KeyClient,
  { operation, callers, seconds, keys }: Load,
): Promise<OutcomeWithLongest> {
  const succeeds = async () => {
    const key = keyOf(Math.floor(Math.random() * keys));
    try {
      if (operation === 'reads') return (await client.get(key)) === value;
      await client.set(key, value);
      return true;
    } catch {
      return false;
    }
  };
  // The first call connects, and is not counted.
  await succeeds();

  const microseconds = createHistogram();
  let errors = 0;
  const startedAt = performance.now();
  const endsAt = startedAt + seconds * 1000;
  const caller = async () => {
    for (let sentAt = performance.now(); sentAt < endsAt; sentAt = performance.now()) {
      if (await succeeds()) {
        microseconds.record(1 + Math.floor((performance.now() - sentAt) * 1000));
      } else errors++;
    }
  };
  await Promise.all(Array.from({ length: callers }, caller));
  return {
    rate: (microseconds.count * 1000) / (performance.now() - startedAt),
    p50: microseconds.percentile(50) / 1000,
    p99: microseconds.percentile(99) / 1000,
    longest: microseconds.max / 1000,
    errors,
  };
}
