import type { QuorateCluster } from '../clusters/quorate.js';
import { wrkLoad } from '../load/wrk.js';
import { rssOf } from '../clusters/process-usage.js';

const sliceSeconds = 30;

/** Overwrites the keys at full rate. Records rate and memory for each slice, and the number of elections. */
export async function soak(cluster: QuorateCluster, minutes: number, keys: number) {
  const load = { operation: 'writes', callers: 64, seconds: sliceSeconds, keys } as const;
  const slices = [];
  const { term } = await cluster.leaderStatus();
  for (let passed = 0; passed < minutes * 60; passed += sliceSeconds) {
    const { rate, p99, errors } = await wrkLoad(cluster, load);
    slices.push({ rate, p99, errors, rssBytes: Math.max(...cluster.pids.map(rssOf)) });
  }
  return { slices, elections: (await cluster.leaderStatus()).term - term };
}
