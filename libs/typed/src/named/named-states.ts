import type {
  Command,
  Configuration,
  LogIndex,
  RaftError,
  RaftNode,
  Restoration,
} from '@quorate/raft';
import {
  changesFeature,
  checkTimeout,
  type KeyStore,
  maxKeyBytes,
  must,
  onceFeature,
  oncePerPeriodFeature,
  sha256,
} from '@quorate/raft/typed-support';
import { fencesFeature, type Fence } from '../action-options.js';
import { mustBeOwn, own, type TypedResult } from '../commands.js';
import { checkStateName, definitionOf } from '../definition.js';
import { connect, machineOf, reserve } from '../replicated.js';
import { Proposer, type Route } from '../sending/proposer.js';
import { TypedMachine } from '../typed-machine.js';
import { TypedReplica } from '../typed-replica.js';
import { addressed, addresseeOf, isForStore, namedStatesFeature } from './named-commands.js';
import { costsFeature, type Costs } from './costs.js';
import { FormerState } from './former-state.js';
import { namedSnapshot, snapshotReader } from './named-snapshot.js';
import { StateSize } from './state-size.js';

const pollMs = 10;

/** The state machine that shares its log and its quota with the states. */
export interface StorePorts {
  snapshot(): Iterable<Uint8Array>;
  restore(): Restoration;
  /** Why a state cannot grow by these bytes. null if it can. */
  refusalOfGrowth(state: string, addedBytes: number): RaftError | null;
  /** See `Quota`. */
  ownRefusalOfGrowth(state: string, addedBytes: number): RaftError | null;
  limitBytes(): number;
  holds(fence: Fence): boolean;
  /** Reports the size of all states together. */
  counted(bytes: number): void;
}

export interface AttachOptions {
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
  /** The last entry that has changed a state in this process. */
  changedAt = 0;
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
  /** Whether the entries so far have switched the feature on. */
  private isOn = false;
  private costs: Costs = 'first';
  private readonly former: FormerState;

  /** @throws RaftError `invalid-argument`; TypeError for an instance of another class */
  constructor(
    private readonly instances: Readonly<Record<string, object>>,
    formerState: string | undefined,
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
    this.former = new FormerState(formerState, {
      machineFor: (name) => this.machineFor(name),
      isFeatureOn: () => this.isOn,
      costs: () => this.costs,
      moved: (name) => {
        this.keys?.rename((key) => keyOf(name, key));
        this.reportSize();
      },
    });
    for (const [name, instance] of all) {
      reserve(instance, `the state '${name}'`, 'name and each node');
      this.add(name, machineOf(instance));
    }
  }

  /** Only the move counts, so that a state that this replica cannot serve does not stop the store. */
  get unreadiness(): string | null {
    return this.former.unreadiness;
  }

  /** Why one of this program's states is not ready, such as a migration that has failed. */
  get unreadinessOfStates(): string | null {
    for (const { unreadiness } of this.machines.values()) {
      if (unreadiness !== null) return unreadiness;
    }
    return null;
  }

  get neverReplayUpTo(): LogIndex {
    return this.former.neverReplayUpTo;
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

  /** How many more bytes the states would count if the cluster switched this feature on now. */
  growthBy(feature: string): number {
    return feature === costsFeature ? this.bytesBy('heap') - this.bytesBy(this.costs) : 0;
  }

  /** Makes the instances usable. @throws RaftError `invalid-argument` */
  attach(open: RaftNode<unknown>, { timeoutMs }: AttachOptions = {}): void {
    const node = open as RaftNode<TypedResult>;
    if (timeoutMs !== undefined) checkTimeout(timeoutMs);
    for (const [name, instance] of Object.entries(this.instances)) {
      const machine = machineOf(instance);
      const route: Route = {
        open: (deadline) => this.untilOpen(machine, proposer, deadline),
        address: (command) =>
          machine === this.former.machine ? command : own(addressed(name, command)),
      };
      const proposer: Proposer = new Proposer(node, timeoutMs, route);
      connect(instance, new TypedReplica(proposer, machine));
      this.former.attach(name, proposer);
    }
  }

  useKeys(keys: KeyStore<TypedResult>): void {
    this.keys = keys;
    for (const [name, machine] of this.machines) this.giveKeys(name, machine);
  }

  /** Refuses the volume before this node can switch features on, so that its old program can still open it. */
  opening(configuration: Configuration): void {
    this.former.recognize(configuration);
  }

  configurationApplied(configuration: Configuration): void {
    this.former.recognize(configuration);
    this.isOn = configuration.features?.includes(namedStatesFeature) === true;
    this.costs = configuration.features?.includes(costsFeature) ? 'heap' : 'first';
    this.reportSize();
    for (const machine of this.machines.values()) machine.configurationApplied(configuration);
    this.former.look();
  }

  delayProposal(command: Uint8Array): Promise<void> | null {
    return isForStore(command) ? this.former.untilMoved() : null;
  }

  checkProposal(command: Uint8Array): void {
    if (isForStore(command)) this.former.checkStoreIsOpen();
    else mustBeOwn(command);
  }

  /** null if the command is for the store. */
  apply(command: Command): TypedResult | null {
    const ofFormerState = this.former.apply(command);
    if (ofFormerState !== null) return ofFormerState;
    const addressee = addresseeOf(command.data);
    if (addressee === null) return null;
    const machine = this.machineFor(addressee.name);
    const result = machine.apply({ ...command, data: addressee.data });
    if (machine.history.version === command.index) this.changedAt = command.index;
    this.reportSize();
    return result;
  }

  /** Without states, this is the snapshot of the store, which needs no feature. */
  snapshot(): Iterable<Uint8Array> {
    const { store } = this;
    const { machine: former, movedAt } = this.former;
    if (former !== null) return former.snapshot();
    const held = this.sorted().filter(([, { stored }]) => stored.history !== null);
    if (held.length === 0 && movedAt === 0) return store.snapshot();
    const states = new Map(held.map(([name, machine]) => [name, machine.snapshot()]));
    return namedSnapshot(states, store.snapshot(), movedAt);
  }

  /** No entry removes a state. So a state that the snapshot lacks does not exist here either. */
  restore(): Restoration {
    return snapshotReader({
      former: () => this.former.begin().restore(),
      state: (name) => this.machineFor(name).restore(true),
      store: () => this.store.restore(),
      restored: ({ movedAt }) => {
        this.former.restored(movedAt);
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
      ownRefusalOfGrowth: (addedBytes) => store.ownRefusalOfGrowth(name, addedBytes),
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
      machine === this.former.machine ? key : keyOf(name, key),
    );
  }

  private reportSize(): void {
    this.store.counted(this.bytesBy(this.costs));
  }

  private bytesBy(costs: Costs): number {
    let bytes = 0;
    for (const { stored } of this.machines.values()) bytes += stored.size?.bytes[costs] ?? 0;
    return bytes;
  }

  private async untilOpen(machine: TypedMachine, proposer: Proposer, deadline: number) {
    const { node } = proposer;
    for (;;) {
      // Only the applied entries show what kind of log this is.
      await node.barrier(proposer.until(deadline));
      const former = this.former.machine;
      if (former === null ? this.isOn : former === machine) return;
      await node.features.require(namedStatesFeature, proposer.until(deadline));
      await proposer.pause(pollMs);
    }
  }
}

/** The name of a state's idempotency key in the table that all states share with the store. */
function keyOf(state: string, key: string): string {
  const whole = `\0${state}:${key}`;
  if (Buffer.byteLength(whole) <= maxKeyBytes) return whole;
  return `\0${state}#${sha256(Buffer.from(key)).toString('base64')}`;
}

/** @param nameOf gives the name of a key in the table */
function keysWithin(
  table: KeyStore<TypedResult>,
  nameOf: (key: string) => string,
): Pick<KeyStore<TypedResult>, 'find' | 'keep'> {
  return {
    find: (key) => table.find(nameOf(key)),
    keep: (key, fingerprint, answer) => table.keep(nameOf(key), fingerprint, answer),
  };
}
