import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { HttpCluster } from '../clusters/http-cluster.js';
import { etcdLoadProgram } from '../clusters/peers.js';
import { keyPrefix, type Load, type OutcomeWithLongest, value } from './load.js';

/** Runs peers/etcd-load. */
export async function goClientLoad(cluster: HttpCluster, load: Load): Promise<OutcomeWithLongest> {
  const { stdout } = await promisify(execFile)(etcdLoadProgram, [
    `-endpoint=${await cluster.leaderUrl()}`,
    `-writes=${load.operation === 'writes'}`,
    `-callers=${load.callers}`,
    `-duration=${load.seconds}s`,
    `-keys=${load.keys}`,
    `-prefix=${keyPrefix}`,
    `-value=${value}`,
  ]);
  return JSON.parse(stdout) as OutcomeWithLongest;
}
