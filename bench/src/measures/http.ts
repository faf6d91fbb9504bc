import { type KvCluster, valueBytes } from '../clusters/cluster.js';
import type { InProcessCluster } from '../clusters/in-process.js';
import type { NatsCluster } from '../clusters/nats.js';
import { etcdLoadProgram } from '../clusters/peer-programs.js';
import { alone } from '../clusters/side-by-side.js';
import { fill } from '../load/fill.js';
import { goClientLoad } from '../load/go-client.js';
import { type Load, type Operation, operations, type Outcome } from '../load/load.js';
import { clientLoad, ttlLoad } from '../load/node-clients.js';
import { hasWrk, wrkLoad } from '../load/wrk.js';
import type { Plan } from '../plan.js';

type Embedded = InProcessCluster<'embedded'>;
type Library = InProcessCluster<'library'>;
export type Compared = KvCluster | NatsCluster | Embedded | Library;

/** Each system with each of its clients, and the numbers of callers with which it is measured. */
const setups = {
  'Quorate with quorate/client': { writes: [256, 8, 1], reads: [256, 8, 1] },
  'Quorate with quorate/client and TTLs': { writes: [256], reads: [] },
  'Quorate with wrk': { writes: [256], reads: [256] },
  'Quorate embedded': { writes: [256, 1], reads: [1] },
  'Quorate embedded, local reads': { writes: [], reads: [1] },
  "the library's propose": { writes: [256], reads: [] },
  'NATS KV with @nats-io/kv': { writes: [256, 8, 1], reads: [256, 8, 1] },
  'etcd with etcd3': { writes: [256, 1], reads: [256, 1] },
  'etcd with its Go client': { writes: [256], reads: [256] },
  "etcd's gateway with wrk": { writes: [256], reads: [256] },
  'hashicorp/raft with wrk': { writes: [256], reads: [256] },
} satisfies Record<string, Record<Operation, number[]>>;
export type Setup = keyof typeof setups;

/** The result of one load in one round. */
export interface HttpFigure extends Outcome {
  readonly setup: Setup;
  readonly operation: Operation;
  readonly callers: number;
}

/** Writes the keys from which the loads choose. */
export async function prepare(cluster: Compared, keys: number): Promise<void> {
  if (cluster.name === 'library') return;
  if (cluster.name !== 'embedded') return fill(cluster, keys);
  await (await cluster.leader()).request({ type: 'fill', keys }, 'done');
}

/**
 * Node.js optimizes a function after thousands of calls, and a batch calls the functions of a request only once.
 * Without this, a single caller would measure the compiler, in Quorate's nodes and in the clients of all systems.
 */
export async function warmUp(clusters: readonly Compared[], plan: Plan): Promise<void> {
  if (plan.warmUpSeconds === 0) return;
  for (const operation of operations) {
    const load = { operation, callers: 1, seconds: plan.warmUpSeconds, keys: plan.loadKeys };
    for (const cluster of clusters) await measure(cluster, load, () => undefined);
  }
}

/** One round: measures each number of callers on all of these paused clusters before the next number. */
export async function httpRound(
  clusters: readonly Compared[],
  plan: Plan,
  onFigure: (figure: HttpFigure) => void,
): Promise<void> {
  for (const callers of [256, 8, 1]) {
    for (const operation of operations) {
      const load = { operation, callers, seconds: plan.seconds, keys: plan.loadKeys };
      for (const cluster of clusters) await measure(cluster, load, onFigure);
    }
  }
}

async function measure(cluster: Compared, load: Load, onFigure: (figure: HttpFigure) => void) {
  const { operation, callers } = load;
  const own = clientsOf(cluster).flatMap(([setup, run]) =>
    run && setups[setup][operation].some((count) => count === callers) ? { setup, run } : [],
  );
  if (own.length === 0) return;
  await alone(cluster, async () => {
    for (const { setup, run } of own) {
      // Warms up client and cluster, and lets an election after the pause end.
      await run({ ...load, seconds: 1 });
      onFigure({ setup, operation, callers, ...(await run(load)) });
    }
  });
}

/** false for a client that is not at hand. */
function clientsOf(cluster: Compared): [Setup, false | ((load: Load) => Promise<Outcome>)][] {
  switch (cluster.name) {
    case 'quorate':
      return [
        ['Quorate with quorate/client', (load) => clientLoad(cluster, load)],
        ['Quorate with quorate/client and TTLs', (load) => ttlLoad(cluster, load)],
        ['Quorate with wrk', hasWrk && ((load) => wrkLoad(cluster, load))],
      ];
    case 'embedded':
      return [
        ['Quorate embedded', (load) => embeddedLoad(cluster, load, false)],
        ['Quorate embedded, local reads', (load) => embeddedLoad(cluster, load, true)],
      ];
    case 'library':
      return [["the library's propose", (load) => proposeLoad(cluster, load)]];
    case 'nats':
      return [['NATS KV with @nats-io/kv', (load) => clientLoad(cluster, load)]];
    case 'etcd':
      return [
        ['etcd with etcd3', (load) => clientLoad(cluster, load)],
        ["etcd's gateway with wrk", hasWrk && ((load) => wrkLoad(cluster, load))],
        [
          'etcd with its Go client',
          etcdLoadProgram !== null && ((load) => goClientLoad(cluster, load)),
        ],
      ];
    case 'hashicorp':
      return [['hashicorp/raft with wrk', hasWrk && ((load) => wrkLoad(cluster, load))]];
  }
}

async function embeddedLoad(cluster: Embedded, load: Load, readsLocally: boolean) {
  const leader = await cluster.leader();
  return (await leader.request({ type: 'load', load, readsLocally }, 'measured')).outcome;
}

async function proposeLoad(cluster: Library, { callers, seconds }: Load): Promise<Outcome> {
  const leader = await cluster.leader();
  const { rate, p50, p99 } = await leader.request(
    { type: 'propose', bytes: valueBytes, outstanding: callers, until: { seconds } },
    'proposed',
  );
  return { rate, p50, p99, errors: 0 };
}
