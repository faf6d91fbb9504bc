import type { Member, StateMachine } from '@quorate/raft';
import { checkOptions, isQuorum, type OptionNames } from '@quorate/raft/internals';
import { RollbackTrial, tryCopiedVolume, tryToFoundAgain } from './trials.js';
import { CostTrial } from './distant/cost-trial.js';
import { DistantLinks } from './distant/distant-links.js';
import { PromotionTrial } from './distant/promotion-trial.js';
import { Faults } from './faults/faults.js';
import { Journal } from './journal.js';
import { Administrator } from './load/administrator.js';
import { Caller } from './load/caller.js';
import { keyLoad } from './load/key-clients.js';
import { Oracles } from './oracles/oracles.js';
import { rules } from './oracles/rules.js';
import { tryPartialFailure } from './partial-failure-trial.js';
import { CarelessOperator } from './planned/careless-operator.js';
import { Operator } from './planned/operator.js';
import { type SystemUnderTest, product } from './system-under-test.js';
import { ActionClients } from './programs/action-clients.js';
import { ProgramRun } from './programs/program-run.js';
import { Releases } from './programs/releases.js';
import { Recovery } from './recovery.js';
import type { SimulationReport } from './report.js';
import { trySlowDisks } from './slow-disks-trial.js';
import { TakeoverTrial } from './takeover-trial.js';
import { Random, type Span } from './time/random.js';
import { Timeline } from './time/timeline.js';
import { randomRunConfig, healedDiskMs, type RunConfig } from './run-config.js';
import { checkWorkload, type Workload } from './workload/workload.js';
import { WorkloadRun } from './workload/workload-run.js';
import { LinkConditions } from './world/link-conditions.js';
import { Cluster, type Spectator } from './world/cluster.js';
import { Network } from './world/network.js';

/** Client writes per virtual second, on average, below which a run does not count. */
const leastWritesPerSecond = 1;
/** Start delays of nodes that form their cluster from a list of initial members. */
const startMs: Span = [0, 2000];

export interface SimulationOptions<Machine extends StateMachine<unknown> = StateMachine<unknown>> {
  /** Determines the whole run. */
  readonly seed: number;
  /**
   * A state machine that all nodes run. Without one, the run tests only the library. A list holds releases of one
   * application, the oldest first. The nodes move between them in rolling upgrades and downgrades.
   *
   * Releases of a custom state machine must give the same results and the same `state` for the same
   * log. Clients send a release's commands only while exactly its `features` are enabled, and a
   * release that adds a feature is never rolled back.
   */
  readonly workload?: Workload<Machine> | readonly Workload[] | undefined;
  /** Default 3. */
  readonly nodes?: number;
  /** Virtual milliseconds with load and faults, before all faults are healed. Default 20,000. */
  readonly durationMs?: number;
  /** Ends load and faults early, after this number of steps of all cores together. */
  readonly steps?: number;
  /** How many of the latest events the report contains. Default 50. */
  readonly storyLines?: number;
  /** Conditions of the run that should not be random. @internal */
  readonly weather?: Partial<RunConfig>;
  /** Replaces parts of the product. Broken parts show what the oracles detect. @internal */
  readonly product?: Partial<SystemUnderTest>;
  /** Watches the run while it happens. The run is the same as without one. @internal */
  readonly spectator?: Spectator | undefined;
}

const simulationOptions: OptionNames<SimulationOptions> = {
  seed: true,
  workload: true,
  nodes: true,
  durationMs: true,
  steps: true,
  storyLines: true,
  weather: 'internal',
  product: 'internal',
  spectator: 'internal',
};

/**
 * Runs a cluster in this process with virtual time, disks and network, with clients and faults, while oracles
 * check each step. Then heals all faults and checks that the cluster works again. The same options always
 * lead to exactly the same run.
 *
 * Inside actions and migrations, it replaces `Date`, `performance.now`, `Math.random`, and the
 * global `crypto.randomUUID` and `crypto.getRandomValues`. The date starts at 1 January 2030.
 * Functions from `node:crypto` are not replaced, so a run that uses them may not be reproducible.
 */
export async function simulate<Machine extends StateMachine<unknown>>(
  options: SimulationOptions<Machine>,
): Promise<SimulationReport> {
  checkOptions('simulate', options, simulationOptions);
  const workloads = [options.workload ?? []].flat();
  if (options.workload !== undefined && workloads.length === 0) {
    throw new TypeError('A list of workloads needs at least one.');
  }
  for (const each of workloads) checkWorkload(each);
  const { seed, nodes = 3, durationMs = 20_000, steps = Infinity, storyLines = 50 } = options;
  const { spectator = null } = options;
  const random = new Random(seed);
  const config = { ...randomRunConfig(random.fork()), ...options.weather };
  const timeline = spectator?.timeline ?? new Timeline();
  const journal = new Journal(timeline, storyLines);
  const programs = ProgramRun.of(workloads, journal);
  const [oldest] = programs ? [] : workloads;
  const workload = oldest && new WorkloadRun(workloads, journal, random.fork());
  const oracles = new Oracles(journal, workload, programs === undefined);
  const links = config.distance
    ? new DistantLinks(config.distance, timeline, random.fork())
    : new LinkConditions(config.conditions, timeline, random.fork());
  const network = new Network({
    links,
    checksIncarnation: config.checksIncarnation,
    timeline,
    journal,
    random: random.fork(),
  });
  const parts = { ...product, ...options.product };
  const shared = { timeline, random, journal, links, network, oracles };
  const limits = { ...config.limits, ...workload?.limits };
  const world = { ...config, ...shared, limits, workload, programs, product: parts, spectator };
  const cluster = new Cluster(nodes, world);
  const caller = new Caller(timeline, journal, oracles.history);
  const administrator = new Administrator(cluster, caller, random.fork());
  const load = programs
    ? new ActionClients(cluster, caller, programs, random.fork(), config.clients)
    : keyLoad(cluster, caller, random, config, oldest);
  const releases =
    programs || workloads.length > 1
      ? new Releases(cluster, workloads.length - 1, random.fork(), workload)
      : undefined;
  const context = { cluster, administrator, caller, random: random.fork() };
  const operator = config.isCareless ? new CarelessOperator(context) : new Operator(context);
  const faults = config.isPlanned ? operator : new Faults(context, config.faults);
  oracles.features.watch(cluster.nodes);
  const isBroken = () => journal.violation !== null;
  spectator?.clusterCreated(cluster);

  for (const node of cluster.nodes) {
    const startsLate = config.hasInitialMembers && random.chance(0.5);
    timeline.after(startsLate ? random.between(startMs) : 0, () => node.start());
  }
  administrator.start();
  workload?.start(cluster);
  load.start();
  releases?.start();
  timeline.after(config.faultsFromMs, () => faults.start());
  await timeline.runUntil(durationMs, () => isBroken() || journal.counts.steps >= steps);
  const loadMs = timeline.now;
  if (links instanceof DistantLinks) {
    if (!isBroken()) await new CostTrial(context, links).run();
    if (!isBroken()) await new PromotionTrial(context, links).run(load);
  }

  releases?.stop();
  faults.heal();
  links.heal();
  for (const node of cluster.nodes) {
    node.disk.latencyMs = healedDiskMs(config);
    node.start();
  }
  load.stop();
  const bootstrappedMs = Math.min(loadMs, oracles.bootstrap.bootstrappedAt);
  const idle = whyIdle(journal.counts.writesAcknowledged, loadMs, loadMs - bootstrappedMs);
  const recovery = new Recovery(cluster, administrator, load);
  const missing = isBroken() ? null : await recovery.run();
  const lost = missing !== null && hasLostMajority(cluster);
  if (missing !== null && !lost) journal.violate(rules.liveness, missing);
  const isWell = () => !isBroken() && missing === null;
  // The trials are about the library alone, so a run with a workload saves their time. Their timeouts assume a local network.
  const hasTrials = options.workload === undefined && config.distance === undefined;
  if (isWell()) programs?.finish(cluster);
  if (isWell()) await workload?.finish();
  if (isWell() && hasTrials) await new RollbackTrial(cluster, caller, recovery, random).run();
  if (isWell() && hasTrials) await tryPartialFailure(context, recovery);
  if (isWell() && hasTrials) await trySlowDisks(context, recovery);
  if (!isBroken()) oracles.history.judge();
  if (isWell() && hasTrials) {
    await tryCopiedVolume(cluster, random);
  }
  // Each of these two trials ends the cluster.
  if (isWell() && hasTrials) {
    if (config.hasInitialMembers) await tryToFoundAgain(cluster, random);
    else await new TakeoverTrial(context).run();
  }
  const uncounted = lost ? 'a majority of voters lost its disks' : idle;

  const { violation, counts, story } = journal;
  const verdict =
    violation !== null ? 'violated' : uncounted !== null ? 'too-little-progress' : 'passed';
  return { seed, nodes, verdict, violation, uncounted, virtualMs: timeline.now, counts, story };
}

/** @param servedMs how long the cluster existed */
function whyIdle(writes: number, durationMs: number, servedMs: number): string | null {
  if (servedMs <= 0) return `no cluster was bootstrapped within ${durationMs} ms`;
  const least = (leastWritesPerSecond * servedMs) / 1000;
  return writes < least
    ? `${writes} writes were acknowledged, but at least ${least} are needed`
    : null;
}

/**
 * A disk is only lost if a majority keeps its data, but a membership change at that moment may reduce this
 * majority.
 */
function hasLostMajority(cluster: Cluster): boolean {
  const isIntact = (member: Member) => cluster.isIntact(member);
  return cluster.configurations().some((configuration) => !isQuorum(configuration, isIntact));
}
