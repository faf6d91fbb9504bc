import type { KvCluster } from '../clusters/cluster.js';
import { etcdLoadProgram } from '../clusters/peer-programs.js';
import { alone } from '../clusters/side-by-side.js';
import { goClientLoad } from '../load/go-client.js';
import { type Load, type Operation, operations, type Outcome } from '../load/load.js';
import { clientLoad, etcd3Load } from '../load/node-clients.js';
import { hasWrk, wrkLoad } from '../load/wrk.js';
import type { Plan } from '../plan.js';

const wrk = hasWrk ? wrkLoad : null;
const goClient = etcdLoadProgram === null ? null : goClientLoad;

/** Each system with each of its clients. `run` is null if the client is not at hand. */
const setups = [
  { name: 'Quorate with quorate/client', system: 'quorate', run: clientLoad, minCallers: 1 },
  { name: 'Quorate with wrk', system: 'quorate', run: wrk, minCallers: 64 },
  { name: 'etcd with etcd3', system: 'etcd', run: etcd3Load, minCallers: 1 },
  { name: 'etcd with its Go client', system: 'etcd', run: goClient, minCallers: 256 },
  { name: "etcd's gateway with wrk", system: 'etcd', run: wrk, minCallers: 64 },
  { name: 'hashicorp/raft with wrk', system: 'hashicorp', run: wrk, minCallers: 256 },
] as const;
export type Setup = (typeof setups)[number]['name'];

/** The result of one load in one round. */
export interface HttpFigure extends Outcome {
  readonly setup: Setup;
  readonly operation: Operation;
  readonly callers: number;
}

/** One round: measures each load on all of these paused clusters before the next load. */
export async function httpRound(
  clusters: readonly KvCluster[],
  { seconds, loadKeys: keys }: Plan,
  onFigure: (figure: HttpFigure) => void,
): Promise<void> {
  for (const operation of operations) {
    // Many callers first: a single one would take long to get the code of a Node.js client optimized.
    for (const callers of [256, 64, 1]) {
      for (const cluster of clusters) {
        await measure(cluster, { operation, callers, seconds, keys }, onFigure);
      }
    }
  }
}

async function measure(cluster: KvCluster, load: Load, onFigure: (figure: HttpFigure) => void) {
  const { operation, callers } = load;
  const own = setups.filter(
    ({ system, minCallers }) => system === cluster.name && callers >= minCallers,
  );
  if (own.length === 0) return;
  await alone(cluster, async () => {
    for (const { name: setup, run } of own) {
      if (run === null) continue;
      // Warms up client and cluster, and lets an election after the pause end.
      await run(cluster, { ...load, seconds: 1 });
      onFigure({ setup, operation, callers, ...(await run(cluster, load)) });
    }
  });
}
