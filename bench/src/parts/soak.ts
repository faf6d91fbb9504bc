import { rssOf } from '../clusters/process-usage.js';
import { QuorateCluster } from '../clusters/quorate.js';
import { wrkLoad } from '../load/wrk.js';
import { mebibytes, type Row, type Run } from '../part.js';

/** How much more memory than in the middle third of the soak a node may use in the last third. */
const maxMemoryGrowth = 0.1;
const minutes = 10;
const sliceSeconds = 30;

/** Overwrites the keys at full rate, and records the memory of the largest node after each slice of the time. */
export async function soak({ dir, keys, progress }: Run): Promise<Row[]> {
  await using cluster = await QuorateCluster.start(dir);
  progress(`overwriting at full rate for ${minutes} minutes`);
  const rssBytes: number[] = [];
  const { term } = await cluster.leaderStatus();
  for (let passed = 0; passed < minutes * 60; passed += sliceSeconds) {
    await wrkLoad(cluster, { operation: 'writes', callers: 64, seconds: sliceSeconds, keys });
    rssBytes.push(Math.max(...cluster.pids.map(rssOf)));
  }
  return [soakRow(rssBytes, (await cluster.leaderStatus()).term - term)];
}

export function soakRow(rssBytes: readonly number[], elections: number): Row {
  const third = Math.floor(rssBytes.length / 3);
  const middle = Math.max(...rssBytes.slice(third, -third));
  const last = Math.max(...rssBytes.slice(-third));
  const passed = last <= middle * (1 + maxMemoryGrowth) && elections === 0;
  return {
    name: 'memory at the start, in the middle third and in the last third',
    value: `${[rssBytes[0] ?? NaN, middle, last].map(mebibytes).join(', ')}; ${elections} elections`,
    target: { text: 'constant memory, no election', passed },
  };
}
