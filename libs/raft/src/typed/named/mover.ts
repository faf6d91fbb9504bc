import { partsOf } from '../../node/raft-node.js';
import { encodeCommand, own } from '../commands.js';
import type { Proposer } from '../sending/proposer.js';
import type { TypedMachine } from '../typed-machine.js';
import { addressed } from './addressed.js';
import { namedStatesFeature } from './former-state.js';

const retryMs = 50;

/** Logs the entry that gives the former state its name, as soon as all members can apply it. */
export class Mover {
  private cancelTimer: (() => void) | null = null;

  /** @param isDue whether the feature is on, and the state has not moved */
  constructor(
    private readonly name: string,
    private readonly machine: TypedMachine,
    private readonly proposer: Proposer,
    private readonly isDue: () => boolean,
  ) {
    this.closing.addEventListener('abort', () => this.cancelTimer?.());
  }

  /** Why this replica may still need the option, although all members are upgraded. null if it does not. */
  unreadiness(isFormer: boolean, movedAt: number): string | null {
    const { features, status } = this.proposer.node;
    const waitsForOthers = features.status.waiting.some(
      ({ feature, members }) => feature === namedStatesFeature && members.length > 0,
    );
    if (isFormer ? waitsForOthers : status.snapshotIndex >= movedAt) return null;
    return `${status.id} moves its state to the name '${this.name}', and takes a snapshot.`;
  }

  /** Call this when the move may have become due. */
  look(delayMs = 0): void {
    if (this.cancelTimer !== null || this.closing.aborted || !this.isDue()) return;
    this.cancelTimer = this.proposer.clock.setTimer(delayMs, () => void this.move());
  }

  private get closing(): AbortSignal {
    return partsOf(this.proposer.node).closing.signal;
  }

  /** Without a session, because a second such entry does nothing. */
  private async move(): Promise<void> {
    const { id: from, node } = this.proposer;
    if (this.isDue() && !this.machine.oldCalls.awaitsSwitch) {
      const command = own(addressed(this.name, encodeCommand({ from, type: 'move' })));
      // It is tried again below.
      await node.propose(command).catch(() => undefined);
    }
    this.cancelTimer = null;
    this.look(retryMs);
  }
}
