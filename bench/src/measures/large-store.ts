import { type KvCluster, type System, valueBytes } from '../clusters/cluster.js';
import { etcdLoadProgram } from '../clusters/peer-programs.js';
import { peakRssOf, rssOf, writtenToDiskOf } from '../clusters/process-usage.js';
import { QuorateCluster } from '../clusters/quorate.js';
import { fill } from '../load/fill.js';
import { goClientLoad } from '../load/go-client.js';
import { keyOf, type OutcomeWithLongest } from '../load/load.js';
import { clientLoad } from '../load/node-clients.js';
import type { Plan } from '../plan.js';

const writes = { operation: 'writes', callers: 256 } as const;
const ourClient = { name: 'Quorate with quorate/client', run: clientLoad };
const etcdClient =
  etcdLoadProgram === null
    ? { name: 'etcd with etcd3', run: clientLoad }
    : { name: 'etcd with its Go client', run: goClientLoad };

/** Overwriting random keys in a store of one size. Memory is that of the node that has most. */
export interface AtSize extends OutcomeWithLongest {
  readonly keys: number;
  readonly seconds: number;
  /** The size of all keys and values. */
  readonly dataBytes: number;
  readonly filledRssBytes: number;
  readonly peakRssBytes: number;
  /** On one node. */
  readonly diskBytesPerWrite: number;
}

export interface LargeStore {
  readonly system: System;
  readonly setup: string;
  readonly small: AtSize;
  readonly large: AtSize;
  /** Only of Quorate. */
  readonly newMember: {
    readonly ms: number;
    readonly elections: number;
    readonly errors: number;
  } | null;
}

export async function largeStore(
  cluster: KvCluster,
  { largeKeys, largeSeconds }: Plan,
): Promise<LargeStore> {
  const { name: setup, run } = cluster.name === 'quorate' ? ourClient : etcdClient;
  await fill(cluster, largeKeys / 10);
  const small = await overwrite(cluster, run, largeKeys / 10, largeSeconds / 5);
  await fill(cluster, largeKeys, small.keys);
  const large = await overwrite(cluster, run, largeKeys, largeSeconds);
  const newMember =
    cluster instanceof QuorateCluster ? await joinDuringWrites(cluster, largeKeys) : null;
  return { system: cluster.name, setup, small, large, newMember };
}

async function overwrite(
  cluster: KvCluster,
  run: typeof goClientLoad,
  keys: number,
  seconds: number,
): Promise<AtSize> {
  const { pids } = cluster;
  const diskBytes = () => writtenToDiskOf(cluster.dir) / pids.length;
  let dataBytes = 0;
  for (let at = 0; at < keys; at++) dataBytes += keyOf(at).length + valueBytes;
  const filledRssBytes = Math.max(...pids.map(rssOf));
  const diskBytesBefore = diskBytes();
  const outcome = await run(cluster, { ...writes, seconds, keys });
  return {
    ...outcome,
    keys,
    seconds,
    dataBytes,
    filledRssBytes,
    peakRssBytes: Math.max(...pids.map(peakRssOf)),
    diskBytesPerWrite: (diskBytes() - diskBytesBefore) / (outcome.rate * seconds),
  };
}

/** Measures the time until a new node is a voter. */
async function joinDuringWrites(cluster: QuorateCluster, keys: number) {
  const { term } = await cluster.leaderStatus();
  const joined = new AbortController();
  const write = async () => {
    let errors = 0;
    while (!joined.signal.aborted) {
      errors += (await clientLoad(cluster, { ...writes, seconds: 5, keys })).errors;
    }
    return errors;
  };
  const join = async () => {
    const startedAt = performance.now();
    await cluster.add('new-node').finally(() => joined.abort());
    return performance.now() - startedAt;
  };
  const [errors, ms] = await Promise.all([write(), join()]);
  return { ms, errors, elections: (await cluster.leaderStatus()).term - term };
}
