import { RaftError } from '../../errors.js';
import { encodeCommand, own } from '../commands.js';
import type { Proposer } from '../sending/proposer.js';
import type { TypedMachine } from '../typed-machine.js';
import { addressed } from './addressed.js';
import { namedStatesFeature } from './former-state.js';

const retryMs = 50;

/** Logs the entry that gives the former state its name, as soon as all members can apply it. */
export class Mover {
  private cancelTimer: (() => void) | null = null;
  private waiting: Promise<void> | null = null;

  constructor(
    private readonly name: string,
    private readonly machine: TypedMachine,
    private readonly proposer: Proposer,
    private readonly log: { isFeatureOn(): boolean; isFormer(): boolean },
  ) {
    proposer.node.internals.onClosing(() => this.cancelTimer?.());
  }

  /** Why this replica may still need the option, although all members are upgraded. null if it does not. */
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
    if (this.isDue && !this.machine.oldCalls.awaitsSwitch) {
      const command = own(addressed(this.name, encodeCommand({ from, type: 'move' })));
      // It is tried again below.
      await node.propose(command).catch(() => undefined);
    }
    this.cancelTimer = null;
    this.look(retryMs);
  }
}
