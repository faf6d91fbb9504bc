import { EtcdCluster } from '../clusters/etcd.js';
import type { HttpCluster } from '../clusters/http-cluster.js';
import { hasEtcdLoad, versions } from '../clusters/peers.js';
import { peakRssOf, rssOf, writtenToDiskOf } from '../clusters/process-usage.js';
import { QuorateCluster } from '../clusters/quorate.js';
import { goClientLoad } from '../load/go-client.js';
import { keyOf, valueBytes } from '../load/load.js';
import { clientLoad, fill } from '../load/npm-clients.js';
import { megabytes, percent, type Row, type Run, whole } from '../part.js';

const minShareOfRate = 0.75;
const maxMemoryFactor = 1.5;
const maxDiskFactor = 1.5;

const writes = { operation: 'writes', callers: 256 } as const;
const ourClient = { name: 'Quorate with quorate/client', run: clientLoad };
const etcdClient = hasEtcdLoad
  ? { name: 'etcd with its Go client', run: goClientLoad }
  : { name: 'etcd with etcd3', run: clientLoad };

type Client = typeof etcdClient;
type AtSize = Awaited<ReturnType<typeof overwrite>>;

/** Overwrites random keys in a store, and again when the store has grown to ten times the size. */
export async function large({ dir, quick, progress }: Run): Promise<Row[]> {
  const [keys, seconds] = quick ? [100_000, 5] : [2_000_000, 300];
  const grow = async (cluster: HttpCluster, client: Client) => {
    progress(`a store that grows to ${keys} keys: ${cluster.name}`);
    await fill(cluster, keys / 10);
    const small = await overwrite(cluster, client, keys / 10, seconds / 5);
    await fill(cluster, keys, small.keys);
    return { small, full: await overwrite(cluster, client, keys, seconds) };
  };

  await using quorate = await QuorateCluster.start(dir);
  const ours = await grow(quorate, ourClient);
  const rows = [ours.small.row, ours.full.row, ...growthRows(ours.small, ours.full)];
  rows.push(await joinDuringWrites(quorate, keys));
  await quorate[Symbol.asyncDispose]();
  if (versions.etcd === null) return rows;

  await using etcd = await EtcdCluster.start(dir);
  const { small, full } = await grow(etcd, etcdClient);
  const passed = ours.full.longest <= full.longest && ours.full.errors + full.errors === 0;
  return rows.concat(small.row, full.row, {
    name: `${keys} keys: longest wait`,
    value: `${whole(ours.full.longest)} against ${whole(full.longest)} ms`,
    target: { text: "not above etcd's", passed },
  });
}

/** Memory is that of the node that has most. Disk bytes are those of one node. */
async function overwrite(cluster: HttpCluster, client: Client, keys: number, seconds: number) {
  const { pids } = cluster;
  const diskBytes = () => writtenToDiskOf(cluster.dir) / pids.length;
  let dataBytes = 0;
  for (let at = 0; at < keys; at++) dataBytes += keyOf(at).length + valueBytes;
  const filledRssBytes = Math.max(...pids.map(rssOf));
  const diskBytesBefore = diskBytes();
  const { rate, p99, longest, errors } = await client.run(cluster, { ...writes, seconds, keys });
  const peakRssBytes = Math.max(...pids.map(peakRssOf));
  const diskBytesPerWrite = (diskBytes() - diskBytesBefore) / (rate * seconds);
  const row: Row = {
    name: `${client.name}: ${keys} keys, ${megabytes(dataBytes)}, ${seconds} s`,
    value:
      `${whole(rate)} writes/s, p99 ${whole(p99)} ms, longest ${whole(longest)} ms, ${errors} errors; ` +
      `memory before ${megabytes(filledRssBytes)}, peak ${megabytes(peakRssBytes)}; ${whole(diskBytesPerWrite)} disk bytes/write`,
  };
  return {
    row,
    keys,
    rate,
    longest,
    errors,
    memoryFactor: peakRssBytes / dataBytes,
    diskBytesPerWrite,
  };
}

function growthRows(small: AtSize, full: AtSize): Row[] {
  const share = full.rate / small.rate;
  const diskFactor = full.diskBytesPerWrite / small.diskBytesPerWrite;
  return [
    {
      name: `${full.keys} keys: write rate`,
      value: `${percent(share)} of the rate with ${small.keys}`,
      target: {
        text: percent(minShareOfRate),
        passed: share >= minShareOfRate && small.errors + full.errors === 0,
      },
    },
    {
      name: `${full.keys} keys: peak memory of a node`,
      value: `${full.memoryFactor.toFixed(2)} times keys and values`,
      target: { text: `${maxMemoryFactor} times`, passed: full.memoryFactor <= maxMemoryFactor },
    },
    {
      name: `${full.keys} keys: disk bytes for a write`,
      value: `${diskFactor.toFixed(2)} times the bytes with ${small.keys}`,
      target: { text: `${maxDiskFactor} times`, passed: diskFactor <= maxDiskFactor },
    },
  ];
}

/** Measures the time until a new node is a voter. */
async function joinDuringWrites(cluster: QuorateCluster, keys: number): Promise<Row> {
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
  const elections = (await cluster.leaderStatus()).term - term;
  return {
    name: `${keys} keys: a new member during writes`,
    value: `voter after ${whole(ms / 1000)} s, ${elections} elections, ${errors} errors`,
    target: { text: 'no election, no errors', passed: elections + errors === 0 },
  };
}
