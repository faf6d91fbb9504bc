import { EtcdCluster } from './clusters/etcd.js';
import {
  type Cluster,
  type Failure,
  type KvCluster,
  type System,
  valueBytes,
} from './clusters/cluster.js';
import { HashicorpCluster } from './clusters/hashicorp.js';
import { InProcessCluster } from './clusters/in-process.js';
import { NatsCluster } from './clusters/nats.js';
import { etcdLoadProgram } from './clusters/peer-programs.js';
import { pauseMeter, QuorateCluster } from './clusters/quorate.js';
import { alone, sideBySide } from './clusters/side-by-side.js';
import type { Durations, Figures } from './figures.js';
import { hasWrk } from './load/wrk.js';
import { type Machine, machine, processorTime, withheldSince } from './machine.js';
import { rawSyncs, threadedSyncs } from './measures/disk.js';
import { failoverMs } from './measures/failover.js';
import { fanOut } from './measures/fan-out.js';
import { handOvers, lockers } from './measures/hand-overs.js';
import { type Compared, type HttpFigure, httpRound, prepare, warmUp } from './measures/http.js';
import { idleWatches } from './measures/idle-watches.js';
import { largeStore } from './measures/large-store.js';
import { libraryRates } from './measures/library.js';
import { logStoreRate } from './measures/log-store.js';
import { massExpiry } from './measures/mass-expiry.js';
import { million } from './measures/million.js';
import { outageMs } from './measures/outage.js';
import { type Quiet, quiet } from './measures/quiet.js';
import { restartMs } from './measures/restart.js';
import { soak } from './measures/soak.js';
import { ttlFigures } from './measures/ttl.js';
import { typedRates } from './measures/typed.js';
import { watchScale } from './measures/watch-scale.js';
import { watchedShare } from './measures/watched.js';
import { type Options, parts } from './options.js';
import { logBatch, type Plan } from './plan.js';
import { uncertainty } from './stats.js';

const howToBuild = 'which `npm run bench:peers` builds if Go is installed';
const partsOfWrk = ['watched', 'soak'];

/** One run of the benchmark. While one cluster is measured, all others are paused or stopped. */
export class Run {
  private readonly machine: Machine;

  constructor(
    private readonly options: Options,
    private readonly plan: Plan,
    private readonly printProgress: (text: string) => void,
  ) {
    printProgress('the machine and its disk');
    this.machine = machine(options.dir);
    const { etcd, nats, hashicorp } = this.machine;
    if (etcd === null) printProgress(`without etcd, ${howToBuild}`);
    if (nats === null) printProgress(`without NATS, ${howToBuild}`);
    if (hashicorp === null) printProgress(`without hashicorp/raft, ${howToBuild}`);
    if (etcdLoadProgram === null) printProgress(`without etcd's Go client, ${howToBuild}`);
    if (!hasWrk) printProgress(`without wrk, and so without the parts ${partsOfWrk.join(' and ')}`);
  }

  /** @param onPart receives all results so far after each part, because a long run may be interrupted */
  async measure(onPart: (figures: Figures) => void): Promise<Figures> {
    const { machine, plan } = this;
    let figures: Figures = { machine, plan, withheld: {} };
    for (const part of parts) {
      if (!this.options.only.includes(part)) continue;
      if (!hasWrk && partsOfWrk.includes(part)) continue;
      const before = processorTime();
      const measured = await this[part]();
      const withheld = { ...figures.withheld, [part]: withheldSince(before) };
      figures = { ...figures, withheld, [part]: measured };
      onPart(figures);
    }
    return figures;
  }

  private async log(): Promise<NonNullable<Figures['log']>> {
    this.printProgress('the log store, and a plain file');
    const [raw, threaded, store]: [number[], number[], number[]] = [[], [], []];
    for (let round = 1; round <= this.plan.logRounds; round++) {
      raw.push(rawSyncs(this.options.dir, logBatch * valueBytes, 1) * logBatch);
      threaded.push((await threadedSyncs(this.options.dir, logBatch * valueBytes, 1)) * logBatch);
      store.push(await logStoreRate(this.options.dir, 2));
    }
    return { raw, threaded, store };
  }

  private library() {
    this.printProgress('the library without HTTP');
    const { libraryRounds, librarySeconds } = this.plan;
    const loads = [16, valueBytes].flatMap((bytes) =>
      [1, 64, 1024].map((outstanding) => ({ bytes, outstanding })),
    );
    return libraryRates(this.options.dir, loads, libraryRounds, librarySeconds);
  }

  private async typed() {
    const rates = [];
    for (const items of [1000, 100_000]) {
      this.printProgress(`typed state with ${items} items, beside propose`);
      rates.push(...(await typedRates(this.options, items, this.plan)));
    }
    return rates;
  }

  private async http(): Promise<HttpFigure[]> {
    const { rounds, loadKeys } = this.plan;
    const { dir } = this.options;
    // In this order, most loads run right after the one that they are compared with.
    const compared: (() => Promise<Compared>)[] = [
      ...this.nats,
      ...this.systems,
      () => InProcessCluster.embedded(dir),
      () => InProcessCluster.library(dir),
    ];
    const starts = compared.map((start) => async () => {
      const cluster = await start();
      this.printProgress(`writing ${loadKeys} keys: ${cluster.name}`);
      await prepare(cluster, loadKeys);
      return cluster;
    });
    const figures: HttpFigure[] = [];
    await sideBySide(starts, async (clusters) => {
      this.printProgress('warming up all systems');
      await warmUp(clusters, this.plan);
      for (let round = 1; round <= rounds; round++) {
        await httpRound(clusters, this.plan, (figure) => {
          const { setup, callers, operation, rate } = figure;
          this.printProgress(
            `round ${round} of ${rounds}: ${setup}, ${callers} at a time: ${Math.round(rate)} ${operation}/s`,
          );
          figures.push(figure);
        });
      }
    });
    return figures;
  }

  private async quiet() {
    const figures = [];
    for (const start of [...this.quorateAndEtcd, ...this.nats]) {
      const measured = await this.with<KvCluster | NatsCluster, Quiet>(start(), (cluster) => {
        this.printProgress(`idle memory, and writes after a pause: ${cluster.name}`);
        return quiet(cluster);
      });
      figures.push(measured);
    }
    return figures;
  }

  private async failover(): Promise<NonNullable<Figures['failover']>> {
    const after = (signal: Failure) =>
      this.failures(`failover after ${signal}`, (cluster) => failoverMs(cluster, signal));
    return { SIGKILL: await after('SIGKILL'), SIGSTOP: await after('SIGSTOP') };
  }

  private outage(): Promise<Durations> {
    return this.failures('outage for many clients', outageMs);
  }

  /** Lets the leader of each system fail several times. */
  private async failures(
    what: string,
    measure: (cluster: KvCluster) => Promise<number>,
  ): Promise<Durations> {
    const durations: Record<System, number[]> = { quorate: [], etcd: [], hashicorp: [] };
    for (const start of this.systems) {
      await this.with(start(), async (cluster) => {
        for (let at = 1; at <= this.plan.failovers; at++) {
          this.printProgress(`${what}, ${at} of ${this.plan.failovers}: ${cluster.name}`);
          durations[cluster.name].push(await measure(cluster));
        }
      });
    }
    return durations;
  }

  private fanout() {
    return this.besideEtcd('from a write to its watchers', async (cluster) => [
      { system: cluster.name, ...(await fanOut(cluster, this.plan.watchedWrites)) },
    ]);
  }

  private locks() {
    return this.besideEtcd('hand-overs of a lock', async (cluster) => {
      const url = await cluster.leaderUrl();
      const figures = [];
      for (const { name, open } of lockers.filter(({ system }) => system === cluster.name)) {
        figures.push({ locker: name, rate: await handOvers(() => open(url), this.plan.seconds) });
      }
      return figures;
    });
  }

  /** Measures Quorate and etcd in turn, in each round. */
  private async besideEtcd<T>(
    what: string,
    measure: (cluster: KvCluster) => Promise<T[]>,
  ): Promise<T[]> {
    const figures: T[] = [];
    await sideBySide(this.quorateAndEtcd, async (clusters) => {
      for (let round = 1; round <= this.plan.rounds; round++) {
        for (const cluster of clusters) {
          this.printProgress(`${what}, round ${round} of ${this.plan.rounds}: ${cluster.name}`);
          figures.push(...(await alone(cluster, () => measure(cluster))));
        }
      }
    });
    return figures;
  }

  private idle() {
    this.printProgress('idle watches: their memory, and writes beside them');
    return this.with(QuorateCluster.start(this.options.dir), (cluster) =>
      idleWatches(cluster, this.plan),
    );
  }

  private streams() {
    this.printProgress('many streams with a burst of writes, and many large resets');
    return this.with(QuorateCluster.start(this.options.dir), (cluster) =>
      watchScale(cluster, this.plan),
    );
  }

  private expiry() {
    this.printProgress('keys that expire together');
    return this.with(QuorateCluster.start(this.options.dir, pauseMeter), massExpiry);
  }

  private async ttl() {
    const figures = [];
    for (const times of [1, 10]) {
      this.printProgress(`keys with a TTL, at ${times} times the usual size`);
      const starting = QuorateCluster.start(this.options.dir, pauseMeter);
      figures.push(
        await this.with(starting, (cluster) => ttlFigures(cluster, this.plan.ttl, times)),
      );
    }
    return figures;
  }

  /** Opens the dashboard more often, up to a limit, until the uncertainty of the result is at most 1 %. */
  private watched() {
    const { openings, maxOpenings } = this.plan;
    return this.with(QuorateCluster.start(this.options.dir), async (cluster) => {
      const pairs: NonNullable<Figures['watched']>[number][] = [];
      do {
        this.printProgress(
          `writes with open and closed dashboard, ${pairs.length} comparisons so far`,
        );
        pairs.push(...(await watchedShare(cluster, openings, this.plan.loadKeys)));
      } while (
        uncertainty(pairs.map(({ share }) => share)) > 0.01 &&
        pairs.length + openings <= maxOpenings
      );
      return pairs;
    });
  }

  private async restart(): Promise<NonNullable<Figures['restart']>> {
    const { entries } = this.plan;
    this.printProgress(`restart with ${entries} entries`);
    return { entries, ms: await restartMs(this.options.dir, entries) };
  }

  private million() {
    return this.with(QuorateCluster.start(this.options.dir, pauseMeter), (cluster) => {
      this.printProgress(`${this.plan.keys} keys: writing, snapshot, new node`);
      return million(cluster, this.plan.keys);
    });
  }

  private async large() {
    const stores = [];
    for (const start of this.quorateAndEtcd) {
      const measured = await this.with(start(), (cluster) => {
        this.printProgress(`a store that grows to ${this.plan.largeKeys} keys: ${cluster.name}`);
        return largeStore(cluster, this.plan);
      });
      stores.push(measured);
    }
    return stores;
  }

  private soak() {
    const { soakMinutes } = this.plan;
    return this.with(QuorateCluster.start(this.options.dir), (cluster) => {
      this.printProgress(`overwriting at full rate for ${soakMinutes} minutes`);
      return soak(cluster, soakMinutes, this.plan.loadKeys);
    });
  }

  private get systems(): readonly (() => Promise<KvCluster>)[] {
    if (this.machine.hashicorp === null) return this.quorateAndEtcd;
    return [...this.quorateAndEtcd, () => HashicorpCluster.start(this.options.dir)];
  }

  private get quorateAndEtcd(): readonly (() => Promise<KvCluster>)[] {
    const { dir } = this.options;
    return [
      () => QuorateCluster.start(dir),
      ...(this.machine.etcd === null ? [] : [() => EtcdCluster.start(dir)]),
    ];
  }

  private get nats(): readonly (() => Promise<NatsCluster>)[] {
    return this.machine.nats === null ? [] : [() => NatsCluster.start(this.options.dir)];
  }

  private async with<C extends Cluster, T>(starting: Promise<C>, use: (cluster: C) => Promise<T>) {
    const cluster = await starting;
    try {
      return await use(cluster);
    } finally {
      await cluster.stop();
    }
  }
}
