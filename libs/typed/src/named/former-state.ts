import {
  CannotApplyError,
  type Command,
  type Configuration,
  type LogIndex,
  RaftError,
  RefusedCommandError,
  type Restoration,
} from '@quorate/raft';
import { changesFeature, isActionFeature } from '@quorate/raft/typed-support';
import { noEdits } from '../changes/patch.js';
import { decodeCommand, encodeCommand, own, type TypedResult } from '../commands.js';
import { type Proposer, tryAgain } from '../sending/proposer.js';
import type { StoredState } from '../stored-state.js';
import type { CallLog } from '../call-log/call-log.js';
import { stateDiffers } from '../call-log/switch.js';
import { addressed, addresseeOf, isUnnamedCommand, namedStatesFeature } from './named-commands.js';
import type { Costs } from './costs.js';
import { StateSize } from './state-size.js';

const retryMs = 50;

/** The members of a `TypedMachine` that are used while its state has no name. */
interface FormerMachine {
  readonly stored: StoredState;
  readonly callLog: CallLog;
  readonly unreadiness: string | null;
  readonly neverReplayUpTo: LogIndex;
  apply(command: Command): TypedResult;
  snapshot(): Iterable<Uint8Array>;
  restore(): Restoration;
}

/** The named states, which the former state joins. */
interface States {
  machineFor(name: string): FormerMachine;
  /** Whether the entries so far have switched the feature `named-states` on. */
  isFeatureOn(): boolean;
  costs(): Costs;
  /** The former state now has this name, and a size. */
  moved(name: string): void;
}

/** The log of `replicate` holds one state without a name, and no store. README.md says how that state gets its name. */
export class FormerState {
  /** The only state of the log, while it has no name there. */
  machine: FormerMachine | null = null;
  /** The entry at which the state got its name. 0 if there is no such entry. */
  movedAt: LogIndex = 0;
  private mover: Mover | null = null;

  /** @param name the option `formerState` */
  constructor(
    private readonly name: string | undefined,
    private readonly states: States,
  ) {}

  get unreadiness(): string | null {
    return this.machine?.unreadiness ?? this.mover?.unreadiness(this.movedAt) ?? null;
  }

  get neverReplayUpTo(): LogIndex {
    return this.machine?.neverReplayUpTo ?? this.movedAt;
  }

  /** Call this for each state when the node is open. */
  attach(name: string, proposer: Proposer): void {
    if (name !== this.name) return;
    this.mover = new Mover(name, this.states.machineFor(name).callLog, proposer, {
      isFeatureOn: () => this.states.isFeatureOn(),
      isFormer: () => this.machine !== null,
    });
    this.mover.look();
  }

  /** Recognizes the log of `replicate` by its features. @throws see `begin` */
  recognize(configuration: Configuration): void {
    if (isOfFormerCluster(configuration)) this.begin();
  }

  /** Call this when the move may have become due. */
  look(): void {
    this.mover?.look();
  }

  /** What a write to the store waits for. null if the store is open. */
  untilMoved(): Promise<void> | null {
    return this.mover?.untilMoved() ?? null;
  }

  /** @throws RaftError `older-member` until the move */
  checkStoreIsOpen(): void {
    if (this.machine !== null) throw storeNotOpen();
  }

  /** null if the command is for the store or for a named state. */
  apply(command: Command): TypedResult | null {
    if (isUnnamedCommand(command.data)) {
      // It was in flight during the move. Its sender runs the actions again.
      if (this.movedAt > 0) return false;
      return this.begin().apply(command);
    }
    if (this.machine === null) return null;
    const addressee = addresseeOf(command.data);
    // Members of `replicate` refuse it in the same words, which sessions keep.
    if (addressee === null || decodeCommand(addressee.data)?.header.type !== 'move') {
      throw new RefusedCommandError('typed state takes no bytes. Call one of its actions');
    }
    return this.move(this.machine, addressee.name, command.index);
  }

  /** The log has turned out to be that of `replicate`. @throws CannotApplyError without the option */
  begin(): FormerMachine {
    if (this.name === undefined) throw needsFormerState();
    this.machine = this.states.machineFor(this.name);
    // Members of `replicate` have no quota.
    this.machine.stored.size = null;
    return this.machine;
  }

  /** A snapshot with a store has replaced all states. */
  restored(movedAt: LogIndex): void {
    // The former state is not in the snapshot if it was never used.
    if (this.machine !== null) this.machine.stored.size ??= new StateSize();
    [this.machine, this.movedAt] = [null, movedAt];
  }

  private move({ stored, callLog }: FormerMachine, name: string, index: LogIndex): true {
    if (name !== this.name) throw movedElsewhere(name, String(this.name));
    // The size of the state would differ too, and with it the results of the store.
    if (callLog.difference !== null) {
      throw new CannotApplyError(stateDiffers('this node', callLog.difference.from).message);
    }
    stored.size = new StateSize();
    if (stored.fields !== null) {
      stored.size.count(stored.root, noEdits, this.states.costs(), () => true);
    }
    [this.machine, this.movedAt] = [null, index];
    this.states.moved(name);
    return true;
  }
}

/** Logs the entry that gives the former state its name, as soon as all members can apply it. */
class Mover {
  private cancelTimer: (() => void) | null = null;
  private waiting: Promise<void> | null = null;

  constructor(
    private readonly name: string,
    private readonly callLog: CallLog,
    private readonly proposer: Proposer,
    private readonly log: { isFeatureOn(): boolean; isFormer(): boolean },
  ) {
    proposer.node.internals.closing.addEventListener('abort', () => this.cancelTimer?.());
  }

  /** Why this replica may still need the option, although all members are upgraded. null if it does not need it. */
  unreadiness(movedAt: number): string | null {
    const { features, status } = this.proposer.node;
    const waitsForOthers = features.status.waiting.some(
      ({ feature, members }) => feature === namedStatesFeature && members.length > 0,
    );
    if (this.log.isFormer() ? waitsForOthers : status.snapshotIndex >= movedAt) return null;
    return `${status.id} moves its state to the name '${this.name}', and takes a snapshot.`;
  }

  /** Call this when the move may have become due. */
  look(delayMs = 0): void {
    if (this.cancelTimer !== null || this.closing.aborted || !this.isDue) return;
    this.cancelTimer = this.proposer.clock.setTimer(delayMs, () => void this.move());
  }

  /**
   * Resolves after the move, or when it is not worth waiting for. null if the store is open. All writes wait for the same
   * promise, which keeps their order.
   */
  untilMoved(): Promise<void> | null {
    if (this.log.isFormer()) this.waiting ??= this.awaitMove().finally(() => (this.waiting = null));
    return this.waiting;
  }

  private get isDue(): boolean {
    return this.log.isFeatureOn() && this.log.isFormer();
  }

  private get closing(): AbortSignal {
    return this.proposer.node.internals.closing;
  }

  private async awaitMove(): Promise<void> {
    const { proposer, log } = this;
    const deadline = proposer.deadline();
    try {
      await proposer.node.features.require(namedStatesFeature, proposer.until(deadline));
    } catch (error) {
      // The write is then refused with a message that names the option.
      if (error instanceof RaftError && error.code === 'older-member') return;
      throw error;
    }
    while (log.isFormer() && proposer.clock.now() < deadline) await proposer.pause(retryMs);
  }

  /** Without a session, because a second such entry does nothing. */
  private async move(): Promise<void> {
    const { id: from, node } = this.proposer;
    if (this.isDue && !this.callLog.awaitsSwitch) {
      const command = own(addressed(this.name, encodeCommand({ from, type: 'move' })));
      // It is tried again below.
      await node.propose(command).catch(() => undefined);
    }
    this.cancelTimer = null;
    this.look(retryMs);
  }
}

/** A program with a store has typed state only together with `named-states`. So only a cluster of `replicate` can have typed state without names. */
function isOfFormerCluster({ features = [] }: Configuration): boolean {
  const isTyped = (name: string) => name === changesFeature || isActionFeature(name);
  return features.some(isTyped) && !features.includes(namedStatesFeature);
}

function needsFormerState(): CannotApplyError {
  return new CannotApplyError(
    'the data was written by replicate() or RaftModule.forRoot({ state }), and its state has no name yet. Nothing was ' +
      "lost. Start the replicas of that application with the option formerState, such as formerState: 'stock'. " +
      'When all of them are ready, the option is no longer needed, and other nodes can join.',
  );
}

function movedElsewhere(name: string, formerState: string): CannotApplyError {
  return new CannotApplyError(
    `another replica has moved the former state to '${name}', but formerState is '${formerState}' here. Nothing was ` +
      'lost. Use the same name at all replicas.',
  );
}

function storeNotOpen(): RaftError {
  const message =
    'the store takes no writes until all replicas run with formerState, and their state has moved. Nothing was ' +
    'changed. Finish the release, remove RAFT_HOLD_FEATURES if it is set, and try again.';
  return new RaftError('older-member', message, tryAgain);
}
