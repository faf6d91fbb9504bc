import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { connect, type ConnectOptions, type ReadOptions, type SetOptions } from '@quorate/client';
import { EmptyNest } from '../clusters/empty-nest.js';
import type { HttpCluster } from '../clusters/http-cluster.js';
import { EmbeddedCluster, FloorCluster, LibraryCluster } from '../clusters/in-process.js';
import type { NatsCluster } from '../clusters/nats.js';
import { hasEtcdLoad } from '../clusters/peers.js';
import { cpuMsOf } from '../clusters/process-usage.js';
import { setAndGet } from '../clusters/quorate.js';
import { alone, httpSystems, nats, sideBySide } from '../clusters/side-by-side.js';
import { goClientLoad } from '../load/go-client.js';
import {
  type KeyClient,
  type Load,
  measureCalls,
  type Operation,
  operations,
  type Outcome,
  valueBytes,
} from '../load/load.js';
import { clientLoad, fill } from '../load/npm-clients.js';
import { warmUp } from '../load/warm-up.js';
import { hasWrk, wrkLoad } from '../load/wrk.js';
import { entriesOf } from '../other-version.js';
import { type Row, type Run, whole, withRange } from '../part.js';
import { medianOutcome, ratio } from '../stats.js';

type Compared = HttpCluster | NatsCluster | EmbeddedCluster | FloorCluster | LibraryCluster;

/** Each system with each of its clients, and the numbers of callers with which it is measured. */
const setups = {
  'Quorate with quorate/client': { writes: [256, 8, 1], reads: [256, 8, 1] },
  'Quorate with quorate/client and TTLs': { writes: [256], reads: [] },
  'Quorate with quorate/client on 1,000 keys': { writes: [256], reads: [] },
  'Quorate with quorate/client, traced': { writes: [1], reads: [1] },
  'Quorate with quorate/client on fetch': { writes: [1], reads: [1] },
  'Quorate with quorate/client, local reads': { writes: [], reads: [1] },
  'Quorate with wrk': { writes: [256], reads: [256] },
  'Quorate with wrk on /set and /get': { writes: [256], reads: [256] },
  'Quorate embedded': { writes: [256, 1], reads: [1] },
  'Quorate embedded, local reads': { writes: [], reads: [1] },
  'the floor': { writes: [1], reads: [] },
  'the floor, embedded': { writes: [1], reads: [] },
  'an empty Nest controller with wrk': { writes: [256], reads: [256] },
  "the library's propose": { writes: [256], reads: [] },
  'NATS KV with @nats-io/kv': { writes: [256, 8, 1], reads: [256, 8, 1] },
  'etcd with etcd3': { writes: [256, 8, 1], reads: [256, 8, 1] },
  'etcd with its Go client': { writes: [256], reads: [256] },
  "etcd's gateway with wrk": { writes: [256], reads: [256] },
  'hashicorp/raft with wrk': { writes: [256], reads: [256] },
} satisfies Record<string, Record<Operation, number[]>>;
export type Setup = keyof typeof setups;

interface Comparison {
  readonly ours: Setup;
  readonly theirs: Setup;
  readonly callers: number;
  /** Our lowest rate, as a multiple of theirs. */
  readonly times: Partial<Record<Operation, number>>;
}

const client = 'Quorate with quorate/client';
const embedded = 'Quorate embedded';
const etcd3 = 'etcd with etcd3';
const natsKv = 'NATS KV with @nats-io/kv';
const floor = 'the floor, embedded';
const propose = "the library's propose";
const comparisons: readonly Comparison[] = [
  { ours: client, theirs: etcd3, callers: 1, times: { writes: 1.3, reads: 2 } },
  { ours: client, theirs: natsKv, callers: 1, times: { writes: 1, reads: 1 } },
  { ours: client, theirs: natsKv, callers: 8, times: { writes: 1.3, reads: 2 } },
  { ours: client, theirs: natsKv, callers: 256, times: { writes: 2.5, reads: 5 } },
  { ours: `${client} and TTLs`, theirs: natsKv, callers: 256, times: { writes: 2.5 } },
  { ours: client, theirs: `${client} on fetch`, callers: 1, times: { writes: 1.2, reads: 1.4 } },
  { ours: embedded, theirs: floor, callers: 1, times: { writes: 0.6 } },
  { ours: embedded, theirs: etcd3, callers: 1, times: { reads: 3 } },
  { ours: embedded, theirs: propose, callers: 256, times: { writes: 0.4 } },
  {
    ours: 'Quorate with wrk',
    theirs: "etcd's gateway with wrk",
    callers: 256,
    times: { writes: 2 },
  },
];
const maxLocalReadMicroseconds = 10;

/** The README shows the clients that users of Node.js have. */
const inReadme = { setups: [client, etcd3, natsKv] as Setup[], callers: [1, 256], leastRounds: 3 };

/** Longer than a run, so that reads find all keys. */
const withTtl = { ttlMs: 24 * 60 * 60 * 1000 };

interface NamedLoad {
  readonly setup: Setup;
  readonly operation: Operation;
  readonly callers: number;
}

/** The result of one load in one round. */
export interface HttpFigure extends NamedLoad, Outcome {
  /** Whether it is of the other version. */
  readonly isBeside: boolean;
  /** CPU time for each call, of all members together and of this process. */
  readonly nodeMicros: number;
  readonly clientMicros: number;
}
/** The results of one load in all rounds. */
type Rounds = readonly [HttpFigure, ...HttpFigure[]];
type RunLoad = (load: Load) => Promise<Outcome>;

/** Compares writes and reads of all systems. */
export async function http(run: Run): Promise<Row[]> {
  // In this order, most loads run right after the load that they are compared with.
  const ownProcesses = [EmptyNest, EmbeddedCluster, FloorCluster, LibraryCluster];
  const systems = [...nats, ...httpSystems, ...ownProcesses];
  const starts = systems.map((system) => () => system.start(run.dir));
  return httpRows(await measureRounds(run, starts, [1, 8, 256]));
}

/** For each concurrency, all loads are warmed up. Then the systems take turns in each round. */
export async function measureRounds(
  { quick, rounds, seconds, keys, loads, progress }: Run,
  starts: readonly (() => Promise<Compared>)[],
  callerCounts: readonly number[],
): Promise<HttpFigure[]> {
  const startsWithKeys = starts.map((start) => async () => {
    const cluster = await start();
    if (cluster.name === 'library' || cluster.name === 'floor') return cluster;
    if (cluster.name === 'nest') return cluster;
    progress(`writing ${keys} keys: ${cluster.name}`);
    if (cluster.name === 'embedded') await (await cluster.leader()).call('fill', keys);
    else await fill(cluster, keys);
    return cluster;
  });
  const figures: HttpFigure[] = [];
  await sideBySide(startsWithKeys, async (clusters) => {
    for (const callers of callerCounts) {
      if (!quick) {
        await forEachLoad(clusters, callers, loads, async (load, run) => {
          progress(`warming up: ${nameOf(load)}`);
          await warmUp((limits) => run({ ...load, keys, ...limits }));
        });
      }
      for (let round = 1; round <= rounds; round++) {
        const inTurn = round % 2 === 0 ? clusters.toReversed() : clusters;
        await forEachLoad(inTurn, callers, loads, async (load, run, cluster) => {
          // Warms up client and cluster, and lets an election after the pause end.
          await run({ ...load, keys, seconds: 0.5 });
          const figure = await measure(cluster, { ...load, keys, seconds }, run);
          progress(`round ${round} of ${rounds}: ${nameOf(figure)}: ${whole(figure.rate)}/s`);
          figures.push(figure);
        });
      }
    }
  });
  return figures;
}

async function measure(cluster: Compared, load: NamedLoad & Load, run: RunLoad) {
  const nodesMs = () => cluster.pids.reduce((sum, pid) => sum + cpuMsOf(pid), 0);
  const [nodesBefore, ownBefore] = [nodesMs(), process.cpuUsage()];
  const outcome = await run(load);
  const { user, system } = process.cpuUsage(ownBefore);
  const calls = outcome.rate * load.seconds;
  return {
    ...load,
    ...outcome,
    isBeside: cluster.checkout !== undefined,
    nodeMicros: (1000 * (nodesMs() - nodesBefore)) / calls,
    clientMicros: (user + system) / calls,
  };
}

/** Visits writes and then reads with each client of these paused clusters that is listed for this number of callers. */
async function forEachLoad(
  clusters: readonly Compared[],
  callers: number,
  selected: RegExp,
  visit: (load: NamedLoad, run: RunLoad, cluster: Compared) => Promise<void>,
): Promise<void> {
  for (const operation of operations) {
    for (const cluster of clusters) {
      const own = clientsOf(cluster).flatMap(([setup, run]) => {
        const load = { setup, operation, callers };
        const isListed = setups[setup][operation].some((count) => count === callers);
        return run && isListed && selected.test(nameOf(load)) ? { load, run } : [];
      });
      if (own.length === 0) continue;
      await alone(cluster, async () => {
        for (const { load, run } of own) await visit(load, run, cluster);
      });
    }
  }
}

/** false for a client that is not at hand. */
function clientsOf(cluster: Compared): [Setup, false | RunLoad][] {
  switch (cluster.name) {
    case 'quorate':
      return [
        ['Quorate with quorate/client', optionsLoad(cluster)],
        [
          'Quorate with quorate/client on 1,000 keys',
          (load) => optionsLoad(cluster)({ ...load, keys: 1000 }),
        ],
        ['Quorate with quorate/client, traced', traced(optionsLoad(cluster))],
        // A client that is given a `fetch` sends each batch as an HTTP request.
        ['Quorate with quorate/client on fetch', optionsLoad(cluster, { connect: { fetch } })],
        ['Quorate with quorate/client and TTLs', optionsLoad(cluster, { set: withTtl })],
        [
          'Quorate with quorate/client, local reads',
          optionsLoad(cluster, { get: { consistency: 'local' } }),
        ],
        ['Quorate with wrk', hasWrk && ((load) => wrkLoad(cluster, load))],
        [
          'Quorate with wrk on /set and /get',
          hasWrk && ((load) => wrkLoad(cluster, load, setAndGet)),
        ],
      ];
    case 'embedded':
      return [
        ['Quorate embedded', async (load) => (await cluster.leader()).call('measure', load)],
        [
          'Quorate embedded, local reads',
          async (load) => (await cluster.leader()).call('measureLocalReads', load),
        ],
      ];
    case 'floor':
      return [
        ['the floor', (load) => cluster.clientLoad(load)],
        ['the floor, embedded', async (load) => (await cluster.leader()).call('measure', load)],
      ];
    case 'nest':
      return [['an empty Nest controller with wrk', hasWrk && ((load) => wrkLoad(cluster, load))]];
    case 'library':
      return [["the library's propose", (load) => proposeLoad(cluster, load)]];
    case 'nats':
      return [['NATS KV with @nats-io/kv', (load) => clientLoad(cluster, load)]];
    case 'etcd':
      return [
        ['etcd with etcd3', (load) => clientLoad(cluster, load)],
        ["etcd's gateway with wrk", hasWrk && ((load) => wrkLoad(cluster, load))],
        ['etcd with its Go client', hasEtcdLoad && ((load) => goClientLoad(cluster, load))],
      ];
    case 'hashicorp':
      return [['hashicorp/raft with wrk', hasWrk && ((load) => wrkLoad(cluster, load))]];
  }
}

/** Subscribes to the diagnostics of `fetch` during the load, as OpenTelemetry does. */
function traced(run: RunLoad): RunLoad {
  const trace = () => undefined;
  return (load) => {
    subscribe('undici:request:create', trace);
    return run(load).finally(() => unsubscribe('undici:request:create', trace));
  };
}

/** A load of Quorate's client, in the version of the cluster's nodes. */
function optionsLoad(
  cluster: HttpCluster,
  options: { connect?: ConnectOptions; set?: SetOptions; get?: ReadOptions } = {},
): RunLoad {
  return async (load) => {
    const version = await entriesOf(cluster.checkout, ['client'], { connect });
    await using db = version.connect(await cluster.leaderUrl(), options.connect);
    const withOptions: KeyClient = {
      set: (key, text) => db.set(key, text, options.set),
      get: (key) => db.get(key, options.get),
    };
    return await measureCalls(withOptions, load);
  };
}

async function proposeLoad(cluster: LibraryCluster, { callers, seconds }: Load): Promise<Outcome> {
  const leader = await cluster.leader();
  return leader.call('measure', { bytes: valueBytes, outstanding: callers, until: { seconds } });
}

/** The medians of each load, and then the comparisons. */
export function httpRows(figures: readonly HttpFigure[]): Row[] {
  const rows: Row[] = roundsOfEachLoad(figures).map((rounds) => ({
    ...loadRow(rounds),
    ...readmeCell(rounds),
  }));
  for (const { ours, theirs, callers, times } of comparisons) {
    for (const operation of operations) {
      const least = times[operation];
      const ourRounds = roundsOf(figures, nameOf({ setup: ours, operation, callers }));
      const theirRounds = roundsOf(figures, nameOf({ setup: theirs, operation, callers }));
      if (least === undefined || ourRounds.length === 0 || theirRounds.length === 0) continue;
      const name = `${ours} against ${theirs}: ${operation}, ${callers} at a time`;
      // These two do only a part of the embedded client's work, so its p99 cannot be lower.
      const checksP99 = theirs !== propose && theirs !== floor;
      rows.push({ name, ...compare(ourRounds, theirRounds, least, checksP99) });
    }
  }
  return rows;
}

/** Groups the figures by their load. The loads of each setup are together, in the order of `setups`. */
export function roundsOfEachLoad(figures: readonly HttpFigure[]): Rounds[] {
  const loads = new Map<string, Rounds>();
  for (const setup of Object.keys(setups)) {
    for (const figure of figures.filter((one) => one.setup === setup)) {
      const earlier = loads.get(nameOf(figure));
      loads.set(nameOf(figure), earlier ? [...earlier, figure] : [figure]);
    }
  }
  return [...loads.values()];
}

function roundsOf(figures: readonly HttpFigure[], name: string): HttpFigure[] {
  return figures.filter((figure) => nameOf(figure) === name);
}

export function loadRow(rounds: Rounds): Row {
  const { rate, p50, p99, errors } = medianOutcome(rounds);
  const name = nameOf(rounds[0]);
  const value = `${withRange(rates(rounds), '/s')}, p50 ${p50.toFixed(2)} ms, p99 ${p99.toFixed(2)} ms, ${errors} errors`;
  if (rounds[0].setup !== 'Quorate embedded, local reads') return { name, value };
  const text = `under ${maxLocalReadMicroseconds} µs a read, no errors`;
  return {
    name,
    value,
    target: { text, passed: 1e6 / rate < maxLocalReadMicroseconds && errors === 0 },
  };
}

/** A figure with few rounds or with errors is not fit for the README, so it gets no cell. */
function readmeCell(rounds: Rounds): Pick<Row, 'cell'> {
  const [{ setup, operation, callers }] = rounds;
  if (!inReadme.setups.includes(setup) || !inReadme.callers.includes(callers)) return {};
  if (rounds.length < inReadme.leastRounds || medianOutcome(rounds).errors > 0) return {};
  const column = `${operation}, ${callers} ${callers === 1 ? 'client' : 'clients'}`;
  return { cell: { row: setup, column, text: withRange(rates(rounds)) } };
}

function compare(
  ours: readonly Outcome[],
  theirs: readonly Outcome[],
  least: number,
  checksP99: boolean,
) {
  const [our, their] = [medianOutcome(ours), medianOutcome(theirs)];
  const times = ratio(rates(ours), rates(theirs));
  // Errors lower a rate, so a win over a system that had errors proves nothing.
  const errors = our.errors + their.errors;
  return {
    value: `${times.toFixed(2)} times, p99 ${our.p99.toFixed(2)} against ${their.p99.toFixed(2)} ms, ${errors} errors`,
    target: {
      text: `${least} times, ${checksP99 ? 'p99 not higher, ' : ''}no errors`,
      passed: times >= least && (!checksP99 || our.p99 <= their.p99) && errors === 0,
    },
  };
}

const rates = (rounds: readonly Outcome[]) => rounds.map(({ rate }) => rate);

function nameOf({ setup, operation, callers }: NamedLoad): string {
  return `${setup}: ${operation}, ${callers} at a time`;
}
