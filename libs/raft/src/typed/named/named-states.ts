import type { Configuration } from '../../core/configuration.js';
import type { LogIndex } from '../../core/entry.js';
import { CannotApplyError, type RaftError, RefusedCommandError } from '../../errors.js';
import { defaultTimeoutMs } from '../../node/calls/caller.js';
import { schedulerOf, systemClock } from '../../node/clock.js';
import { changesFeature } from '../../replica/features.js';
import type { Clock } from '../../node/options.js';
import type { RaftNode } from '../../node/raft-node.js';
import { onceFeature } from '../../replica/sessions/claims.js';
import { oncePerPeriodFeature } from '../../replica/sessions/jobs.js';
import type { KeyStore } from '../../replica/sessions/keyed-results.js';
import { checkTimeout, must } from '../../node/settings.js';
import type { Command, Restoration } from '../../node/state-machine.js';
import { type Fence, fencesFeature } from '../action-options.js';
import { noEdits } from '../changes/patch.js';
import { decodeCommand, mustBeOwn, own, type TypedResult } from '../commands.js';
import { checkStateName, definitionOf } from '../definition.js';
import { stateDiffers } from '../../legacy/old-calls/switch.js';
import { connect, machineOf, reserve } from '../replicated.js';
import { Proposer, type Route } from '../sending/proposer.js';
import { TypedMachine } from '../typed-machine.js';
import { TypedReplica } from '../typed-replica.js';
import { addressed, addresseeOf, isForStore, isUnnamedCommand } from './addressed.js';
import { type Costs, costsFeature } from './costs.js';
import {
  isOfFormerCluster,
  movedElsewhere,
  namedStatesFeature,
  needsFormerState,
  storeNotOpen,
} from './former-state.js';
import { Mover } from './mover.js';
import { namedSnapshot, snapshotReader } from './named-snapshot.js';
import { keyOf, keysWithin } from './state-keys.js';
import { StateSize } from './state-size.js';

const pollMs = 10;

/** The state machine that shares its log and its quota with the states. */
export interface StorePorts {
  snapshot(): Iterable<Uint8Array>;
  restore(): Restoration;
  /** Why a state cannot grow by these bytes. null if it can. */
  refusalOfGrowth(state: string, addedBytes: number): RaftError | null;
  limitBytes(): number;
  holds(fence: Fence): boolean;
  /** Reports the size of all states together. */
  counted(bytes: number): void;
}

export interface AttachOptions {
  /** The clock of the node. */
  readonly clock?: Clock | undefined;
  /** See `ReplicateOptions.timeoutMs`. */
  readonly timeoutMs?: number | undefined;
}

export interface StateSummary {
  readonly name: string;
  /** What it counts towards the quota. */
  readonly bytes: number;
  /** The index of the last entry that has changed the state. */
  readonly index: LogIndex;
  /** The number of its last migration. */
  readonly migration: number;
  /** Only for reading, and only until the next `await`. */
  readonly root: object;
}

/** The typed states in a log that they share with a store: see README.md. Its methods are those of a state machine. */
export class NamedStates {
  readonly features = [
    onceFeature,
    oncePerPeriodFeature,
    changesFeature,
    namedStatesFeature,
    fencesFeature,
    costsFeature,
  ];
  /** Includes the states for which this program has no code. */
  private readonly machines = new Map<string, TypedMachine>();
  private keys: KeyStore<TypedResult> | null = null;
  private mover: Mover | null = null;
  /** Whether the entries so far have switched the feature on. */
  private isOn = false;
  private costs: Costs = 'first';
  /** The only state of the log, while it has no name there. */
  private former: TypedMachine | null = null;
  private movedAt: LogIndex = 0;

  /** @throws RaftError `invalid-argument`; TypeError for an instance of another class */
  constructor(
    private readonly instances: Readonly<Record<string, object>>,
    private readonly formerState: string | undefined,
    private readonly store: StorePorts,
  ) {
    const all = Object.entries(instances);
    for (const [name, instance] of all) {
      checkStateName(name);
      const inClass = machineOf(instance).definition.name ?? name;
      must(
        inClass === name,
        `the state '${name}'`,
        `passed as '${inClass}', its name in its class`,
      );
    }
    const isKnown = formerState === undefined || Object.hasOwn(instances, formerState);
    must(
      isKnown,
      'formerState',
      `the name of one of the states (${Object.keys(instances).join(', ')})`,
    );
    for (const [name, instance] of all) {
      reserve(instance, `the state '${name}'`, 'name and each node');
      this.add(name, machineOf(instance));
    }
  }

  /** Only the move counts, so that a state that this replica cannot serve does not stop the store. */
  get unreadiness(): string | null {
    const { former, mover, movedAt } = this;
    return former?.unreadiness ?? mover?.unreadiness(movedAt) ?? null;
  }

  /** Why one of this program's states is not ready, such as a migration that has failed. */
  get unreadinessOfStates(): string | null {
    for (const { unreadiness } of this.machines.values()) {
      if (unreadiness !== null) return unreadiness;
    }
    return null;
  }

  get neverReplayUpTo(): LogIndex {
    return this.former?.neverReplayUpTo ?? this.movedAt;
  }

  /** The states that the log has brought, by their names. */
  summaries(): StateSummary[] {
    return this.sorted()
      .filter(([, { stored }]) => stored.fields !== null)
      .map(([name, { stored, history }]) => ({
        name,
        bytes: stored.size?.bytes[this.costs] ?? 0,
        index: history.version,
        migration: history.migration.done,
        root: stored.root,
      }));
  }

  /** Makes the instances usable. @throws RaftError `invalid-argument` */
  attach(open: RaftNode<unknown>, options: AttachOptions = {}): void {
    const { clock = systemClock, timeoutMs = defaultTimeoutMs } = options;
    const node = open as RaftNode<TypedResult>;
    const scheduler = schedulerOf(clock);
    checkTimeout(timeoutMs);
    for (const [name, instance] of Object.entries(this.instances)) {
      const machine = machineOf(instance);
      const route: Route = {
        open: (deadline) => this.untilOpen(machine, proposer, deadline),
        address: (command) => (machine === this.former ? command : own(addressed(name, command))),
      };
      const proposer: Proposer = new Proposer(node, scheduler, timeoutMs, route);
      connect(instance, new TypedReplica(proposer, machine));
      if (name !== this.formerState) continue;
      const log = { isFeatureOn: () => this.isOn, isFormer: () => this.former !== null };
      this.mover = new Mover(name, machine, proposer, log);
      this.mover.look();
    }
  }

  useKeys(keys: KeyStore<TypedResult>): void {
    this.keys = keys;
    for (const [name, machine] of this.machines) this.giveKeys(name, machine);
  }

  /** Refuses the volume before this node can switch features on, so that its old program can still open it. */
  opening(configuration: Configuration): void {
    if (isOfFormerCluster(configuration)) this.beginFormer();
  }

  configurationApplied(configuration: Configuration): void {
    if (isOfFormerCluster(configuration)) this.beginFormer();
    this.isOn = configuration.features?.includes(namedStatesFeature) === true;
    this.costs = configuration.features?.includes(costsFeature) ? 'heap' : 'first';
    this.reportSize();
    for (const machine of this.machines.values()) machine.configurationApplied(configuration);
    this.mover?.look();
  }

  delayProposal(command: Uint8Array): Promise<void> | null {
    return isForStore(command) ? (this.mover?.untilMoved() ?? null) : null;
  }

  checkProposal(command: Uint8Array): void {
    if (!isForStore(command)) mustBeOwn(command);
    else if (this.former !== null) throw storeNotOpen();
  }

  /** null if the command is for the store. */
  apply(command: Command): TypedResult | null {
    const { data } = command;
    if (isUnnamedCommand(data)) {
      // It was in flight during the move. Its sender runs the actions again.
      if (this.movedAt > 0) return false;
      return this.beginFormer().apply(command);
    }
    const addressee = addresseeOf(data);
    if (this.former !== null) {
      // Members of `replicate` refuse it in the same words, which sessions keep.
      if (addressee === null || decodeCommand(addressee.data)?.header.type !== 'move') {
        throw new RefusedCommandError('typed state takes no bytes. Call one of its actions');
      }
      return this.move(this.former, addressee.name, command.index);
    }
    if (addressee === null) return null;
    const result = this.machineFor(addressee.name).apply({ ...command, data: addressee.data });
    this.reportSize();
    return result;
  }

  /** Without states, it is that of the store, which earlier versions can read. */
  snapshot(): Iterable<Uint8Array> {
    const { former, store, movedAt } = this;
    if (former !== null) return former.snapshot();
    const held = this.sorted().filter(([, { stored }]) => stored.history !== null);
    if (held.length === 0 && movedAt === 0) return store.snapshot();
    const states = new Map(held.map(([name, machine]) => [name, machine.snapshot()]));
    return namedSnapshot(states, store.snapshot(), movedAt);
  }

  /** No entry removes a state. So one that the snapshot lacks is not here either. */
  restore(): Restoration {
    return snapshotReader({
      former: () => this.beginFormer().restore(),
      state: (name) => this.machineFor(name).restore(true),
      store: () => this.store.restore(),
      restored: ({ movedAt }) => {
        // The former state is not in the snapshot if it was never used.
        if (this.former !== null) this.former.stored.size ??= new StateSize();
        [this.former, this.movedAt] = [null, movedAt];
        this.reportSize();
      },
    });
  }

  private sorted(): [string, TypedMachine][] {
    return [...this.machines].toSorted(([one], [other]) => (one < other ? -1 : 1));
  }

  private machineFor(name: string): TypedMachine {
    return this.machines.get(name) ?? this.add(name, new TypedMachine(definitionOf({}, {}, {})));
  }

  private add(name: string, machine: TypedMachine): TypedMachine {
    const { store } = this;
    machine.shared = {
      name,
      costs: () => this.costs,
      limitBytes: () => store.limitBytes(),
      refusalOfGrowth: (addedBytes) => store.refusalOfGrowth(name, addedBytes),
      holds: (fence) => store.holds(fence),
    };
    machine.stored.size = new StateSize();
    this.giveKeys(name, machine);
    this.machines.set(name, machine);
    return machine;
  }

  private giveKeys(name: string, machine: TypedMachine): void {
    if (this.keys === null) return;
    machine.keys = keysWithin(this.keys, (key) =>
      machine === this.former ? key : keyOf(name, key),
    );
  }

  private reportSize(): void {
    let bytes = 0;
    for (const { stored } of this.machines.values()) bytes += stored.size?.bytes[this.costs] ?? 0;
    this.store.counted(bytes);
  }

  private async untilOpen(machine: TypedMachine, proposer: Proposer, deadline: number) {
    const { node } = proposer;
    for (;;) {
      // Only the applied entries show what kind of log this is.
      await node.barrier(proposer.until(deadline));
      if (this.former === null ? this.isOn : this.former === machine) return;
      await node.features.require(namedStatesFeature, proposer.until(deadline));
      await proposer.pause(pollMs);
    }
  }

  /** @throws CannotApplyError without the option */
  private beginFormer(): TypedMachine {
    if (this.formerState === undefined) throw needsFormerState();
    this.former = this.machineFor(this.formerState);
    // Members of `replicate` have no quota.
    this.former.stored.size = null;
    return this.former;
  }

  private move({ stored, oldCalls }: TypedMachine, name: string, index: LogIndex): true {
    if (name !== this.formerState) throw movedElsewhere(name, String(this.formerState));
    // Its size would differ too, and with it the results of the store.
    if (oldCalls.difference !== null) {
      throw new CannotApplyError(stateDiffers('this node', oldCalls.difference.from).message);
    }
    stored.size = new StateSize();
    if (stored.fields !== null) stored.size.count(stored.root, noEdits, this.costs, () => true);
    this.keys?.rename((key) => keyOf(name, key));
    [this.former, this.movedAt] = [null, index];
    this.reportSize();
    return true;
  }
}
