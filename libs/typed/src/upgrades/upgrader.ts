import { type LogIndex, RaftError, type ReadOptions } from '@quorate/raft';
import { changesFeature, isError, warn } from '@quorate/raft/typed-support';
import { encode } from '../values/value-codec.js';
import { stateDiffers, switchToChanges, unfinishedSwitch } from '../call-log/switch.js';
import { final, reasonOf } from '../calls.js';
import { encodeChange, tooLarge, type LoggedChange } from '../changes/change.js';
import { Workspace } from '../changes/workspace.js';
import type { CheckedMigration } from '../definition.js';
import { synchronous } from '../drafts/transaction.js';
import { namedStatesFeature } from '../named/named-commands.js';
import type { ChangeSender } from '../sending/change-sender.js';
import { tryAgain, unsent, type Proposer } from '../sending/proposer.js';
import type { TypedMachine } from '../typed-machine.js';
import {
  addAfterMigrations,
  addNewFields,
  firstShapes,
  lacksOnlyBlanks,
  missingMigration,
} from './new-fields.js';
import { marksOfRemovals } from './removed-fields.js';

const retryMs = 1000;
/** A migration that has failed runs again after this time, if the state has changed: its cause may be in the data. */
const failedRetryMs = 10_000;

/**
 * Brings the state to the shape that this program needs: the initial state, new fields, migrations, and the switch that ends
 * a call log. The last two start without a call, so that a release shows at once whether it works.
 */
export class Upgrader {
  private work: Promise<void> | null = null;
  private failure: { error: RaftError; version: LogIndex; at: number } | null = null;
  private cancelTimer: (() => void) | null = null;
  private reported: string | null = null;
  private hasReadUnlogged = false;

  constructor(
    private readonly machine: TypedMachine,
    private readonly proposer: Proposer,
    private readonly changes: ChangeSender,
  ) {
    proposer.node.internals.closing.addEventListener('abort', () => this.cancelTimer?.());
  }

  get isBusy(): boolean {
    return this.work !== null;
  }

  /** A program that a migration has stopped stays ready, so that a rolling release can replace it. */
  get unreadiness(): string | null {
    const { machine, proposer } = this;
    const fault = this.fault();
    const next = () => machine.migrationName(machine.history.migration.done + 1);
    // The cause is an error of the application, which can quote stored data.
    if (fault !== null && 'cause' in fault) {
      return `${next()} failed, and has changed nothing. The log of ${proposer.id} shows its error.`;
    }
    const reason = fault?.message ?? unfinishedSwitch(machine.callLog, proposer.node);
    if (reason !== undefined || !machine.needsUpgrade) return reason ?? null;
    const waits = `${proposer.id} waits for ${next()}.`;
    return machine.callLog.hasEnded
      ? waits
      : `${waits} Start all members, without RAFT_HOLD_FEATURES, so that the feature ${changesFeature} is enabled.`;
  }

  /** Why this replica serves neither calls nor reads. null if it does. */
  refusal(): RaftError | null {
    const { required } = this.machine.history.migration;
    if (required <= this.machine.definition.lastMigration) return this.fault();
    const { id } = this.proposer;
    const message = `the state has had ${this.machine.migrationName(required)}, which stops older programs, and the program of ${id} lacks it. Nothing was changed. Use another replica, and start ${id} with a newer release.`;
    return new RaftError('older-program', message, final);
  }

  /** @throws RaftError: see `refusal` */
  mustServe(): void {
    const refusal = this.refusal();
    if (refusal !== null) throw refusal;
  }

  /** Whether actions can run on the present state. @throws see `mustServe` */
  isPrepared(): boolean {
    this.mustServe();
    return !this.hasWork;
  }

  async prepareForCalls(deadline: number): Promise<void> {
    while (!this.isPrepared()) await this.awaitWork(deadline);
  }

  /**
   * A read logs the initial values first, because each process can have others, such as a random secret. Resolves with false
   * if the read must work although the log cannot take them: without a leader, while a feature is disabled, or in a full store.
   * Only blank values are read that way.
   */
  async prepareForRead(deadline: number, options: ReadOptions = {}): Promise<boolean> {
    const { machine, proposer } = this;
    const { signal, consistency } = options;
    const mayBeStale = consistency === 'local' || consistency === 'bounded';
    const { features, status } = proposer.node;
    const hasOlderMembers = features.status.waiting.some(
      ({ feature, members }) => feature === namedStatesFeature && members.length > 0,
    );
    // Only the first read waits for a leader, which a start usually brings in time.
    const isBlocked =
      (mayBeStale && status.leader === null && this.hasReadUnlogged) ||
      (hasOlderMembers && machine.stored.fields === null);
    const needsLog = () => machine.needsUpgrade || !lacksOnlyBlanks(machine);
    if (isBlocked && !needsLog()) return this.readsUnlogged();
    try {
      await this.awaitWork(deadline, signal);
      return true;
    } catch (error) {
      const takesNoChange =
        error instanceof RaftError && ['quota-exceeded', 'older-member'].includes(error.code);
      if (needsLog() || signal?.aborted || !(mayBeStale || takesNoChange)) throw error;
      return this.readsUnlogged();
    }
  }

  /** Call this when something may have become due. */
  look(delayMs = 0): void {
    if (this.cancelTimer !== null || this.closing.aborted) return;
    if (!this.isDue && this.fault() === null) return;
    this.cancelTimer = this.proposer.clock.setTimer(delayMs, () => void this.workAlone());
  }

  /** Waits for one attempt to do all that is due. @throws RaftError with the outcome `not-applied` */
  private awaitWork(deadline: number, signal?: AbortSignal): Promise<void> {
    const { clock, id, node } = this.proposer;
    const { failures } = node.internals;
    const timeoutMs = deadline - clock.now();
    const message = `${id} could not initialize or migrate its state in time. Nothing was changed.`;
    return node.internals.bounded(this.start(), {
      timeoutMs,
      signal,
      timedOut: () =>
        new RaftError('deadline', `${message} ${this.unreadiness ?? 'Try again.'}`, tryAgain),
      aborted: (reason) => failures.aborted({ timeoutMs, outcome: 'not-applied' }, reason),
    });
  }

  private readsUnlogged(): false {
    this.hasReadUnlogged = true;
    return false;
  }

  private get closing(): AbortSignal {
    return this.proposer.node.internals.closing;
  }

  private get isDue(): boolean {
    return this.machine.callLog.awaitsSwitch || this.machine.needsUpgrade;
  }

  private get hasWork(): boolean {
    const { machine } = this;
    return !machine.callLog.hasEnded || this.isDue || machine.needsInitial;
  }

  /** What an operator has to repair. */
  private fault(): RaftError | null {
    const { difference } = this.machine.callLog;
    if (difference !== null) return stateDiffers(this.proposer.id, difference.from);
    return this.failure !== null && this.machine.needsUpgrade ? this.failure.error : null;
  }

  private async workAlone(): Promise<void> {
    const { machine, failure } = this;
    const { node, clock } = this.proposer;
    const { difference } = machine.callLog;
    const mayTry =
      failure === null ||
      (failure.version !== machine.history.version && clock.now() >= failure.at + failedRetryMs);
    try {
      if (difference !== null) {
        // A leader with another state has no snapshot for a member that is being repaired.
        if (node.status.role === 'leader') await node.transferLeadership(difference.from);
      } else if (this.isDue && mayTry) await this.start();
    } catch {
      // The work is tried again below, and calls report why it has failed.
    }
    this.report();
    this.cancelTimer = null;
    this.look(this.machine.callLog.difference === difference ? retryMs : 0);
  }

  private report(): void {
    const fault = this.fault();
    if (fault === null || fault.message === this.reported) return;
    this.reported = fault.message;
    warn(isError(fault.cause) ? `${fault.message}\n${fault.cause.stack}` : fault.message);
  }

  private start(): Promise<void> {
    this.work ??= this.doAll().finally(() => (this.work = null));
    return this.work;
  }

  private async doAll(): Promise<void> {
    const { machine, proposer } = this;
    const { callLog } = machine;
    await proposer.openSession();
    while (callLog.difference === null && this.hasWork) {
      if (callLog.awaitsSwitch) await switchToChanges(callLog, proposer);
      else if (callLog.hasEnded) await this.sendStep();
      else await this.awaitFeature();
    }
  }

  private async awaitFeature(): Promise<void> {
    const { node, timeoutMs } = this.proposer;
    await node.features.require(changesFeature, { timeoutMs });
    await node.barrier({ timeoutMs });
  }

  private async sendStep(): Promise<void> {
    const { machine, proposer, changes } = this;
    const { clock } = proposer;
    await changes.awaitTurn(proposer.deadline());
    if (!machine.needsUpgrade) this.mustServe();
    if (!machine.needsMigration && !machine.needsInitial) return;
    const begun = clock.now();
    let step;
    try {
      step = nextStep(machine);
    } catch (error) {
      const { version } = machine.history;
      this.failure = { error: error as RaftError, version, at: clock.now() };
      throw error;
    }
    this.failure = null;
    const verdict = await changes
      .send(step, clock.now() - begun, proposer.deadline())
      .catch(unsent);
    const refusal = verdict === 'full' ? machine.quotaRefusalOf(step) : null;
    if (refusal !== null) throw refusal;
  }
}

/**
 * The next change that brings the state closer to this program: its initial state, its new fields, or a migration.
 * @throws RaftError `migration-failed`
 */
export function nextStep(machine: TypedMachine): Uint8Array {
  if (machine.needsMigration) return migrationStep(machine);
  const missing = missingMigration(machine);
  if (missing !== null) throw missing;
  const change = machine.stored.fields === null ? initialStep(machine) : fieldsStep(machine);
  return bytesOf(change, machine);
}

/** The initial state has the shape that all migrations of its program lead to. */
function initialStep({ definition, stored }: TypedMachine): LoggedChange {
  const { initial, migrations, lastMigration } = definition;
  const stopping = [...migrations].filter(([, { stopsOlderPrograms }]) => stopsOlderPrograms);
  return {
    initial: encode(initial, 'state'),
    fields: [...stored.newFields(initial), ...firstShapes(definition)],
    migration: { done: lastMigration, required: stopping.at(-1)?.[0] ?? 0 },
  };
}

function fieldsStep(machine: TypedMachine, migration?: CheckedMigration): LoggedChange {
  const { stored, definition } = machine;
  const workspace = new Workspace(stored.root);
  const { result: fields } = workspace.run((state) => addNewFields(state, machine));
  if (migration === undefined) return { patch: workspace.patch(), fields };
  const has = (name: string) => workspace.keyed(stored.root).has(name);
  const before = [...(stored.fields ?? [])].filter(has);
  migrate(workspace, migration);
  const marks = marksOfRemovals(
    before.filter((name) => !has(name)),
    definition,
  );
  const isLast = machine.history.migration.done + 1 === definition.lastMigration;
  const shapes = isLast ? workspace.run((state) => addAfterMigrations(state, machine)).result : [];
  return { patch: workspace.patch(), fields: [...fields, ...marks, ...shapes] };
}

/**
 * New fields are in the same change, so that a migration changes nothing if it throws. Those at the
 * top come first, so that it can use them. Nested ones follow the last migration, which may have
 * created their objects.
 */
function migrationStep(machine: TypedMachine): Uint8Array {
  const before = machine.history.migration;
  const done = before.done + 1;
  try {
    const details = machine.definition.migrations.get(done);
    if (details === undefined) throw new Error('the state needs it, and this program lacks it');
    const change = fieldsStep(machine, details);
    const migration = { done, required: details.stopsOlderPrograms ? done : before.required };
    return bytesOf({ ...change, migration }, machine);
  } catch (cause) {
    const wayBack =
      before.required === 0
        ? 'an earlier release'
        : `a release without it that has migration ${before.required}`;
    const message = `${machine.migrationName(done)} failed, and has changed nothing: ${reasonOf(cause).replace(/\.$/, '')}. Correct it, or start ${wayBack}.`;
    throw new RaftError('migration-failed', message, { ...final, cause });
  }
}

function migrate(workspace: Workspace, migration: CheckedMigration): void {
  const { result: returnsOther, hasChanged } = workspace.run((state) => {
    const result = synchronous(migration.migrate(state));
    return typeof result === 'object' && result !== null && result !== state;
  }, '');
  // Migrations in the style of Redux return a new state. Such a migration would count as done without any effect.
  if (returnsOther && !hasChanged) {
    throw new TypeError('it has returned an object and changed nothing. Change the state in place');
  }
}

function bytesOf(change: LoggedChange, machine: TypedMachine): Uint8Array {
  const bytes = encodeChange(change);
  if (bytes === null) throw tooLarge();
  const refusal = machine.quotaRefusalOf(bytes);
  if (refusal !== null) throw refusal;
  return bytes;
}
