import {
  checkLiteral,
  checkOptions,
  namesOf,
  type OptionNames,
  plainOptions,
} from '../check-options.js';
import type { NodeId } from '../core/entry.js';
import {
  defaultElections,
  defaultLimits,
  defaultTiming,
  type Elections,
  type Limits,
  maxPriority,
  type Timing,
  type Tuning,
} from '../core/options.js';
import { RaftError } from '../errors.js';
import type { InitialMember } from '../transport/hello-parts.js';
import { isBytes } from '../type-of.js';
import { nodeAdvice, nodeOptions } from './validate-options.js';
import type { ReadNeeds } from './calls/call.js';
import {
  type AutopilotOptions,
  type AutopilotRules,
  type Consistency,
  defaultAutopilot,
  quietMs,
  type RaftNodeOptions,
  type ReadOptions,
} from './options.js';
import { checkMachine } from '../replica/check-machine.js';
import type { FailureOptions } from '../replica/failure-options.js';
import { isKey } from '../replica/sessions/session-entry.js';
import { maxKeyBytes, maxTtlMs, minTtlMs } from '../replica/sessions/session-rules.js';
import type { SnapshotMachine } from '../replica/state-machine.js';
import type { LogStore } from '../storage/log-store.js';

export const idPattern = /^[A-Za-z0-9._-]{1,63}$/;
const addressPattern = /^(?:\[[0-9A-Fa-f:.]+\]|[^\s:[\]]+):(\d{1,5})$/;
const maxAttributesBytes = 4096;
const maxFeatureBytes = 100;
const maxFeaturesBytes = 16 * 1024;
const consistencies: readonly Consistency[] = ['linearizable', 'lease', 'bounded', 'local'];
const consistencyRule = `one of ${consistencies.join(', ')}`;
const defaultMaxStaleMs = 1000;
/** The maximum size of a command, and of the entries in one request, so that any transport can send them. */
const maxCommandBytes = 8 * 1024 * 1024;
const commandRule = `a Uint8Array of at most ${maxCommandBytes} bytes`;
const autopilotOptions: OptionNames<AutopilotOptions> = {
  removeDeadAfterMs: true,
  minVoters: true,
  ...namesOf(defaultAutopilot),
};

export interface Settings extends Tuning {
  readonly elections: Elections;
  readonly attributes: Readonly<Record<string, string>>;
  readonly features: readonly string[];
  readonly holdFeatures: boolean;
  readonly initialMembers: readonly InitialMember[];
  readonly foundingWaitMs: number;
  /** null when it is off. */
  readonly autopilot: AutopilotRules | null;
  /** null on a node without snapshots, which never compacts its log. */
  readonly machine: SnapshotMachine | null;
}

/** The changes for `RaftNode.reconfigure`. Settings that are not given keep their values. */
export interface Reconfiguration {
  readonly timing?: Partial<Timing>;
  readonly limits?: Partial<Limits>;
}

/** Checks the options and fills in the defaults. @throws RaftError `invalid-argument`, which names the option */
export function checkedSettings(options: RaftNodeOptions<unknown>): Settings {
  checkOptions('RaftNode.open', options, nodeOptions, nodeAdvice);
  const tuning = tuningIn(options);
  checkOptions('elections', options.elections, namesOf(defaultElections));
  checkOptions('autopilot', options.autopilot, autopilotOptions);
  checkLiteral('results', options.results, { encode: true, decode: true });
  checkMachine(options.stateMachine);
  checkRequired(options);
  checkLogStore(options.log);
  checkId('id', options.id);
  const timing = timingOf(tuning.timing);
  const elections = { ...defaultElections, ...plainOptions(options.elections, defaultElections) };
  const limits = limitsOf(tuning.limits);
  const attributes = plainOptions(options.attributes);
  checkTiming(timing);
  checkElections(elections);
  checkFailures(options);
  for (const [name, limit] of Object.entries(limits)) {
    const least = name === 'trailingEntries' || name === 'snapshotPercent' ? 0 : 1;
    const rule = `a whole number from ${least} on`;
    must(Number.isSafeInteger(limit) && limit >= least, `limits.${name}`, rule);
  }
  for (const [name, value] of Object.entries<unknown>(attributes)) {
    must(typeof value === 'string', `attributes.${name}`, 'a string');
  }
  const appended = limits.maxAppendBytes;
  must(appended <= maxCommandBytes, 'limits.maxAppendBytes', `at most ${maxCommandBytes}`);
  const bytes = Buffer.byteLength(JSON.stringify(attributes));
  must(bytes <= maxAttributesBytes, 'attributes', `at most ${maxAttributesBytes} bytes as JSON`);
  const autopilot = rulesOf(options.autopilot, timing);
  const { initialMembers = [], foundingWaitMs = quietMs, holdFeatures = false } = options;
  must(typeof holdFeatures === 'boolean', 'holdFeatures', 'true or false');
  must(typeof (options.leaseReads ?? false) === 'boolean', 'leaseReads', 'true or false');
  must(Number.isFinite(foundingWaitMs) && foundingWaitMs >= 0, 'foundingWaitMs', '0 or more');
  checkInitialMembers(initialMembers);
  const machine = snapshotMachine(options);
  return {
    timing,
    elections,
    limits,
    attributes,
    features: checkedFeatures(options.stateMachine.raftExtensions?.features),
    holdFeatures,
    initialMembers,
    foundingWaitMs,
    autopilot,
    machine,
  };
}

function checkedFeatures(features: readonly string[] = []): readonly string[] {
  const name = 'raftExtensions.features';
  const isName = (one: unknown) => isKey(one) && Buffer.byteLength(one) <= maxFeatureBytes;
  const isList = Array.isArray(features) && features.every(isName);
  must(isList, name, `a list of names of 1 to ${maxFeatureBytes} bytes`);
  const bytes = Buffer.byteLength(JSON.stringify(features));
  must(bytes <= maxFeaturesBytes, name, `at most ${maxFeaturesBytes} bytes as JSON`);
  return [...new Set(features)];
}

function checkInitialMembers(members: readonly InitialMember[]): void {
  must(Symbol.iterator in Object(members), 'initialMembers', 'a list of { id, address }');
  for (const member of members) {
    checkOptions('a member in initialMembers', member, { id: true, address: true });
    checkId('initialMembers.id', member.id);
    checkAddress('initialMembers.address', member.address);
  }
  checkUnique('initialMembers', [...members.map(({ id }) => id)]);
  checkUnique('initialMembers', [...members.map(({ address }) => address)]);
}

function checkRequired(options: Partial<RaftNodeOptions<unknown>>): void {
  const missing = (['id', 'log', 'transport'] as const).filter(
    (name) => options[name] === undefined,
  );
  const rule =
    'given. To get all of id, log and transport, add ...fromEnvironment() to the options, or ...inMemory() in a test';
  must(missing.length === 0, missing.join(', '), rule);
}

function checkLogStore(log: LogStore): void {
  for (const name of ['open', 'adopt', 'write', 'takesBeside', 'compact', 'close'] as const) {
    must(typeof log[name] === 'function', 'log', `a LogStore, which has the method ${name}`);
  }
}

/** A state machine without `snapshot` and `restore` leaves a snapshot store unused. */
function snapshotMachine({
  stateMachine,
  snapshots,
}: RaftNodeOptions<unknown>): SnapshotMachine | null {
  const canSnapshot = stateMachine.snapshot !== undefined;
  const canRestore = stateMachine.restore !== undefined;
  must(
    canSnapshot === canRestore,
    'stateMachine',
    'an object with both snapshot and restore, or neither',
  );
  must(
    snapshots !== undefined || !canSnapshot,
    'snapshots',
    'given if the state machine has snapshot and restore',
  );
  // Safe, because the checks above make sure that it has both methods.
  return canSnapshot ? (stateMachine as SnapshotMachine) : null;
}

/**
 * Returns the node's options with these changes. They still have to be checked.
 * @throws RaftError `invalid-argument`, which names a setting that cannot be changed
 */
export function reconfigured<Result>(
  options: RaftNodeOptions<Result>,
  changes: Reconfiguration,
): RaftNodeOptions<Result> {
  checkOptions('reconfigure', changes, { timing: true, limits: true });
  const [before, after] = [tuningIn(options), tuningIn(changes)];
  return {
    ...options,
    timing: { ...before.timing, ...after.timing },
    limits: { ...before.limits, ...after.limits },
  };
}

function tuningIn({ timing, limits }: Reconfiguration): Required<Reconfiguration> {
  checkOptions('timing', timing, namesOf(defaultTiming));
  checkOptions('limits', limits, namesOf(defaultLimits));
  return {
    timing: plainOptions(timing, defaultTiming),
    limits: plainOptions(limits, defaultLimits),
  };
}

/** The settings of `after` whose values differ from those in `before`. */
export function differences<S extends object>(before: S, after: S): Partial<S> {
  const changed = Object.entries(after).filter(([name, value]) => {
    return JSON.stringify(value) !== JSON.stringify(before[name as keyof S]);
  });
  return Object.fromEntries(changed) as Partial<S>;
}

function timingOf(given: Partial<Timing>): Timing {
  const electionMs = given.electionMs ?? defaultTiming.electionMs;
  return { ...defaultTiming, stallMs: 2 * electionMs[1], ...given };
}

function limitsOf(given: Partial<Limits>): Limits {
  const isFixed = given.snapshotEntries !== undefined || given.snapshotBytes !== undefined;
  return { ...defaultLimits, ...(isFixed && { snapshotPercent: 0 }), ...given };
}

function checkTiming({ heartbeatMs, electionMs: [min, max], stallMs }: Timing): void {
  must(Number.isFinite(heartbeatMs) && heartbeatMs > 0, 'timing.heartbeatMs', 'above 0');
  must(Number.isFinite(stallMs) && stallMs > 0, 'timing.stallMs', 'above 0');
  const ordered = Number.isFinite(max) && heartbeatMs < min && min <= max;
  const rule = '[min, max] with heartbeatMs < min ≤ max';
  must(ordered, 'timing.electionMs', `${rule}, not [${min}, ${max}] at ${heartbeatMs}`);
}

function rulesOf(given: AutopilotOptions | undefined, timing: Timing): AutopilotRules | null {
  if (given === undefined) return null;
  const rules = { ...defaultAutopilot, minVoters: null, ...plainOptions(given, autopilotOptions) };
  const { removeDeadAfterMs, minVoters, stabilizationMs, intervalMs } = rules;
  const [, longest] = timing.electionMs;
  const isLong = Number.isFinite(removeDeadAfterMs) && removeDeadAfterMs >= longest;
  must(isLong, 'autopilot.removeDeadAfterMs', `at least the longest election timeout, ${longest}`);
  const isCount = minVoters === null || (Number.isSafeInteger(minVoters) && minVoters > 0);
  must(isCount, 'autopilot.minVoters', 'a whole number above 0');
  const isWait = Number.isFinite(stabilizationMs) && stabilizationMs >= 0;
  must(isWait, 'autopilot.stabilizationMs', '0 or more');
  must(Number.isFinite(intervalMs) && intervalMs > 0, 'autopilot.intervalMs', 'above 0');
  return rules;
}

function checkElections({ preVote, priority }: Elections): void {
  must(typeof preVote === 'boolean', 'elections.preVote', 'true or false');
  const isPriority = Number.isInteger(priority) && priority >= 0 && priority <= maxPriority;
  must(isPriority, 'elections.priority', `a whole number from 0 to ${maxPriority}`);
}

function checkFailures({ skipCommands = [] }: FailureOptions): void {
  for (const { index, term } of skipCommands) {
    checkCounter('skipCommands.index', index);
    checkCounter('skipCommands.term', term);
  }
}

export function checkId(name: string, id: NodeId): void {
  const rule = `1 to 63 characters of A-Z a-z 0-9 . _ -, not ${JSON.stringify(id)}`;
  must(idPattern.test(id), name, rule);
}

/** Checks that no id or address occurs twice. `ids` may come from several options, which `name` then lists. */
export function checkUnique(name: string, ids: readonly string[]): void {
  const twice = ids.find((id, at) => ids.indexOf(id) !== at);
  must(twice === undefined, name, `free of duplicates, but ${twice ?? ''} occurs twice`);
}

/** `host:port`, with an IPv6 host in brackets. */
export function checkAddress(name: string, address: string): void {
  const port = Number(addressPattern.exec(address)?.[1] ?? NaN);
  must(port >= 1 && port <= 65_535, name, `host:port, not ${JSON.stringify(address)}`);
}

export function checkTimeout(timeoutMs: number): void {
  must(Number.isFinite(timeoutMs) && timeoutMs > 0, 'timeoutMs', 'a number of ms above 0');
}

/** Checks the options and fills in the defaults. @throws RaftError `invalid-argument` */
export function checkedNeeds(options: ReadOptions): ReadNeeds {
  const { consistency = 'linearizable', maxStaleMs = defaultMaxStaleMs, minIndex = 0 } = options;
  must(consistencies.includes(consistency), 'consistency', consistencyRule);
  must(Number.isFinite(maxStaleMs) && maxStaleMs > 0, 'maxStaleMs', 'a number of ms above 0');
  must(Number.isSafeInteger(minIndex) && minIndex >= 0, 'minIndex', 'an index of the log');
  return { consistency, maxStaleMs, minIndex };
}

export function checkCommand(command: unknown): void {
  const fits = isBytes(command) && command.length <= maxCommandBytes;
  must(fits, 'command', commandRule);
}

export function checkKey(key: unknown): void {
  must(isKey(key), 'key', `1 to ${maxKeyBytes} bytes of UTF-8`);
}

export function checkTtl(ttlMs: number): void {
  const fits = Number.isSafeInteger(ttlMs) && ttlMs >= minTtlMs && ttlMs <= maxTtlMs;
  must(fits, 'ttlMs', `a whole number of ms from ${minTtlMs} to ${maxTtlMs}`);
}

/** Checks a session id, a sequence number, or an index or term of the log. */
export function checkCounter(name: string, value: number): void {
  must(Number.isSafeInteger(value) && value > 0, name, 'a whole number above 0');
}

/**
 * Checks a condition. `rule` completes the sentence "`name` must be …" in the error message.
 * @throws RaftError `invalid-argument`
 */
export function must(holds: boolean, name: string, rule: string): void {
  if (!holds) throw invalid(name, rule);
}

function invalid(name: string, rule: string): RaftError {
  return new RaftError('invalid-argument', `${name} must be ${rule}.`, {
    outcome: 'not-applied',
    retryable: false,
  });
}
