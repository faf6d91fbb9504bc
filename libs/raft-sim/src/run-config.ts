import type { Limits, Timing } from '@quorate/raft';
import { defaultElections, defaultLimits, defaultTiming } from '@quorate/raft/internals';
import type { Distance } from './distant/distant-links.js';
import { type FaultKind, faultKinds, partialFailureKinds } from './faults/fault-kinds.js';
import type { FaultsOptions } from './faults/faults.js';
import type { Pace } from './load/client.js';
import type { SessionClientOptions } from './load/session-client.js';
import type { Random, Span } from './time/random.js';
import type { Conditions } from './world/link-conditions.js';
import type { NodeSettings } from './world/world.js';

/** Few runs copy volumes, because an operator hardly ever does. */
const copiesChance = 0.1;
/** With the network faults together. The order decides what a seed does, so a change outdates the recorded seeds. */
const usualKinds = [
  ...new Set(
    faultKinds.flatMap((kind) => (kind === 'noise' ? [kind, ...partialFailureKinds] : kind)),
  ),
].filter((kind) => kind !== 'copied-volume');

/** The conditions of one run: timing, limits, clients, faults. */
export interface RunConfig extends NodeSettings {
  readonly conditions: Conditions;
  readonly clients: Pace & {
    /** Number of different keys. */
    readonly keys: number;
    /** Maximum size of a command. A crash can only split commands that are larger than a disk sector. */
    readonly maxBytes: number;
  };
  readonly sessionClients: SessionClientOptions & { readonly count: number };
  readonly faults: FaultsOptions;
  /** Whether the run has planned changes instead of faults. */
  readonly isPlanned?: boolean;
  /** Whether the operator makes those changes at random, while a minority has failed. */
  readonly isCareless?: boolean;
  /** Set if the nodes are distant. The run then checks costs. */
  readonly distance?: Distance;
  /** Virtual milliseconds before the first fault: 0, enough for the cluster to form, or Infinity. */
  readonly faultsFromMs: number;
}

/**
 * Chooses random conditions and kinds of faults for a run. With all of them in every run, many bugs would
 * never show ("swarm testing", Groce and others, 2012).
 */
export function randomRunConfig(random: Random): RunConfig {
  const timing = someTiming(random);
  const config: RunConfig = {
    timing,
    limits: limits(random),
    leaseReads: random.chance(0.5),
    diskMs: random.pick<Span>([
      [0.1, 1],
      [0.1, 5],
      [1, 40],
    ]),
    segmentBytes: random.pick([4096, 8192, 65_536]),
    largeBytes: random.pick([100, 1000, 32_768]),
    conditions: conditions(random),
    checksIncarnation: random.chance(0.5),
    hasInitialMembers: random.chance(0.5),
    clients: {
      count: random.integer([2, 5]),
      keys: random.integer([1, 4]),
      maxBytes: random.pick([64, 600, 1500]),
      thinkMs: [0, random.pick([50, 150, 400])],
    },
    sessionClients: {
      count: random.integer([0, 2]),
      keys: random.integer([1, 4]),
      ttlMs: random.pick([1000, 2000, 10_000]),
      thinkMs: [0, random.pick([50, 400, 3000])],
    },
    faults: {
      kinds: kinds(random),
      everyMs: [0, random.pick([600, 1500, 3000])],
    },
    faultsFromMs: random.pick([0, 1500, 3000]),
    elections: isNarrow(timing) ? [defaultElections] : elections(random),
    hasAutopilot: random.chance(0.25),
  };
  return random.chance(copiesChance) ? withCopies(config) : config;
}

/** With nearly equal election timeouts, several candidates often campaign at the same time. */
function someTiming(random: Random): Timing {
  if (random.chance(0.5)) return defaultTiming;
  return random.pick<Timing>([
    { heartbeatMs: 30, electionMs: [200, 400], stallMs: 800 },
    { heartbeatMs: 50, electionMs: [150, 160], stallMs: 320 },
    { heartbeatMs: 150, electionMs: [300, 1200], stallMs: 2400 },
  ]);
}

/**
 * Disk latency after all faults are healed. A vote needs two messages and a disk write. If that takes longer
 * than the difference between election timeouts, nearly every vote is split, and an election may never
 * succeed.
 */
export function healedDiskMs({ timing, diskMs: [min, max] }: RunConfig): Span {
  return isNarrow(timing) ? [min, Math.min(max, 1)] : [min, max];
}

/**
 * With nearly equal timeouts and without pre-vote, a candidate whose log is too short to win can campaign
 * before the others for longer than a run lasts (paper §5.6).
 */
function isNarrow({ electionMs: [min, max] }: Timing): boolean {
  return max - min < min / 2;
}

/** Mixes nodes with and without pre-vote, and nodes of different priority. */
function elections(random: Random): RunConfig['elections'] {
  if (random.chance(0.5)) return [defaultElections];
  const [lowest, highest] = [1, defaultElections.priority];
  return [
    { preVote: random.chance(0.5), priority: highest },
    { preVote: random.chance(0.5), priority: random.integer([lowest, highest]) },
    { preVote: random.chance(0.5), priority: random.integer([lowest, highest]) },
  ];
}

/** Mostly small limits, so that runs reach them. */
function limits(random: Random): Limits {
  if (random.chance(0.2)) return defaultLimits;
  return {
    maxAppendBytes: random.pick([1, 100, 1000, 100_000]),
    maxAppendEntries: random.pick([1, 5, 1000]),
    maxInflight: random.pick([1, 2, 16]),
    maxInflightBytes: random.pick([1, 300, 100_000]),
    maxUncommittedBytes: random.pick([500, 5000, 1_000_000]),
    maxWaiting: random.pick([4, 50, 1000]),
    snapshotEntries: random.pick([20, 60, 200]),
    ...random.pick([
      { snapshotBytes: 5000, snapshotPercent: 0 },
      { snapshotBytes: 5000, snapshotPercent: 2000 },
      { snapshotBytes: 1_000_000, snapshotPercent: 0 },
      { snapshotBytes: 1_000_000, snapshotPercent: 500 },
    ]),
    trailingEntries: random.pick([0, 5, 50]),
  };
}

function conditions(random: Random): Conditions {
  const isRough = random.chance(0.5);
  return {
    delayMs: [0.1, random.pick([1, 5, 30])],
    overtakeChance: isRough ? random.pick([0, 0.05, 1]) : 0,
    lossChance: isRough ? random.pick([0, 0.01, 0.05]) : 0,
    duplicateChance: isRough ? random.pick([0, 0.01, 0.1]) : 0,
    lateChance: isRough ? random.pick([0, 0.01, 0.05]) : 0,
    lateMs: [20, random.pick([200, 1500])],
    noiseChance: 0,
  };
}

function kinds(random: Random): readonly FaultKind[] {
  const some = random.some(usualKinds, random.pick([0.2, 0.5, 0.9]));
  return some.length === 0 ? [random.pick(usualKinds)] : some;
}

function withCopies(config: RunConfig): RunConfig {
  const { kinds, everyMs } = config.faults;
  return { ...config, faults: { kinds: [...kinds, 'copied-volume'], everyMs } };
}
