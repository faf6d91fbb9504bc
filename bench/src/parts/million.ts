import { NodeStatus, SnapshotTaken } from '@quorate/contract';
import { eventually, until } from '@quorate/test-kit';
import { EtcdCluster } from '../clusters/etcd.js';
import type { HttpCluster } from '../clusters/http-cluster.js';
import { directNetwork } from '../clusters/network.js';
import { versions } from '../clusters/peers.js';
import { rssOf } from '../clusters/process-usage.js';
import { pauseMeter, QuorateCluster } from '../clusters/quorate.js';
import { clientLoad, fill } from '../load/npm-clients.js';
import { mebibytes, type Row, type Run, whole } from '../part.js';

const maxPauseMs = 20;

/** Shows how the costs grow with the data: one round on a new cluster of each system, for each size. */
export async function million({ dir, quick, progress }: Run): Promise<Row[]> {
  const rows: Row[] = [];
  for (const keys of quick ? [1000, 10_000] : [100_000, 1_000_000]) {
    progress(`${keys} keys: quorate`);
    await using quorate = await QuorateCluster.start(dir, directNetwork, {
      nodeOptions: pauseMeter,
    });
    rows.push(...(await costs(quorate, keys)), await snapshot(quorate, keys));
    rows.push(await join(quorate, keys));
    await quorate[Symbol.asyncDispose]();
    if (versions.etcd === null) continue;

    progress(`${keys} keys: etcd`);
    await using etcd = await EtcdCluster.start(dir);
    rows.push(...(await costs(etcd, keys)));
  }
  return rows;
}

async function costs(cluster: HttpCluster, keys: number): Promise<Row[]> {
  await fill(cluster, keys);
  const rssBytes = Math.max(...cluster.pids.map(rssOf));

  const writes = { operation: 'writes', callers: 256, keys } as const;
  await clientLoad(cluster, { ...writes, seconds: 3 });
  const { rate, errors } = await clientLoad(cluster, { ...writes, seconds: 10 });

  await cluster.killAll();
  const restartedAt = performance.now();
  await cluster.restartKilled();
  await eventually(() => cluster.writeOnce());
  const restartMs = performance.now() - restartedAt;

  const name = `${cluster.name} with ${keys} keys`;
  return [
    { name: `${name}: memory of the largest node`, value: mebibytes(rssBytes) },
    { name: `${name}: writes, 256 clients`, value: `${whole(rate)}/s, ${errors} errors` },
    { name: `${name}: restart of all nodes`, value: `${whole(restartMs)} ms` },
  ];
}

async function snapshot(cluster: QuorateCluster, keys: number): Promise<Row> {
  const leader = await cluster.leaderUrl();
  await cluster.longestPause();
  const startedAt = performance.now();
  const response = await fetch(`${leader}/snapshot`, { method: 'POST' });
  const { bytes } = SnapshotTaken.parse(await response.json());
  const ms = performance.now() - startedAt;
  const pauseMs = await cluster.longestPause();
  return {
    name: `quorate with ${keys} keys: snapshot`,
    value: `${whole(ms)} ms, ${mebibytes(bytes)}, longest pause ${pauseMs.toFixed(1)} ms`,
    target: { text: `no pause longer than ${maxPauseMs} ms`, passed: pauseMs <= maxPauseMs },
  };
}

/** From the start of a new process until it is a voter and has all keys. */
async function join(cluster: QuorateCluster, keys: number): Promise<Row> {
  const startedAt = performance.now();
  const url = await cluster.add('new-node');
  await until('the new node to have all keys', async () => {
    const status = NodeStatus.parse(await (await fetch(`${url}/status`)).json());
    return status.keys >= keys;
  });
  const value = `${whole(performance.now() - startedAt)} ms`;
  return { name: `quorate with ${keys} keys: joining a new node`, value };
}
