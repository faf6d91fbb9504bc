import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { type KvCluster, value } from '../clusters/cluster.js';
import { etcdLoadProgram } from '../clusters/peer-programs.js';
import { keyPrefix, type Load, type OutcomeWithLongest } from './load.js';

/** Runs peers/etcd-load. */
export async function goClientLoad(cluster: KvCluster, load: Load): Promise<OutcomeWithLongest> {
  if (etcdLoadProgram === null) throw new Error('`npm run bench:peers` has not been run');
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
