import { NodeStatus, SnapshotTaken } from '@quorate/contract';
import { until } from '@quorate/test-kit';
import { rssOf } from '../clusters/process-usage.js';
import { directNetwork } from '../clusters/network.js';
import { pauseMeter, QuorateCluster } from '../clusters/quorate.js';
import { fill } from '../load/npm-clients.js';
import { mebibytes, megabytes, type Row, type Run, whole } from '../part.js';

const maxPauseMs = 20;
const keys = 1_000_000;

/** Writes the keys, takes a snapshot, and adds a node that receives the snapshot. */
export async function million({ dir, progress }: Run): Promise<Row[]> {
  await using cluster = await QuorateCluster.start(dir, directNetwork, pauseMeter);
  progress(`${keys} keys: writing, snapshot, new node`);
  await fill(cluster, keys);
  const leader = await cluster.leaderUrl();
  await cluster.longestPause();
  const snapshotStart = performance.now();
  const response = await fetch(`${leader}/snapshot`, { method: 'POST' });
  const { bytes: snapshotBytes } = SnapshotTaken.parse(await response.json());
  const snapshotMs = performance.now() - snapshotStart;
  const pauseMs = await cluster.longestPause();
  const rssBytes = rssOf(cluster.pids[0] ?? 0);

  const installStart = performance.now();
  const url = await cluster.add('new-node');
  await until('the new node to have all keys', async () => {
    const status = NodeStatus.parse(await (await fetch(`${url}/status`)).json());
    return status.keys >= keys;
  });
  const installMs = performance.now() - installStart;
  return [
    { name: `memory with ${keys} keys`, value: mebibytes(rssBytes) },
    {
      name: 'snapshot of these keys',
      value: `${whole(snapshotMs)} ms, ${mebibytes(snapshotBytes)}, longest pause ${pauseMs.toFixed(1)} ms`,
      target: { text: `no pause longer than ${maxPauseMs} ms`, passed: pauseMs <= maxPauseMs },
    },
    {
      name: 'installing the snapshot on a new node',
      value: `${whole(installMs)} ms, ${megabytes(snapshotBytes / (installMs / 1000))}/s`,
    },
  ];
}
