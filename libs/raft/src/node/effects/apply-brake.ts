import type { NodeId } from '../../core/entry.js';
import type { Message } from '../../core/message.js';
import type { Driver } from '../driver.js';
import type { Applier } from './applier.js';

/**
 * Delays a follower's answers to append requests while too many committed entries wait to be applied. The leader then
 * sends no more. Otherwise a follower that catches up could receive the log faster than it applies it, and would hold
 * all of it in memory.
 */
export class ApplyBrake {
  /** Only the latest answer, because it acknowledges the earlier requests too. */
  private delayed: { readonly to: NodeId; readonly message: Message } | null = null;
  /** The node's own log is in memory at its start anyway, and a quorum may need the node before that is applied. */
  private replayedBytes = 0;

  constructor(
    private readonly driver: Pick<Driver, 'tuning' | 'send'>,
    private readonly applier: Pick<Applier, 'waitingBytes'>,
  ) {}

  /** Returns whether the message is delayed. If not, the caller sends it. */
  delays(to: NodeId, message: Message): boolean {
    if (message.type !== 'append-response') return false;
    this.delayed = this.isBehind ? { to, message } : null;
    return this.delayed !== null;
  }

  /** Call this after the first step of the core. */
  started(): void {
    this.replayedBytes = this.applier.waitingBytes;
  }

  /** Call this after entries were applied. */
  advanced(): void {
    this.replayedBytes = Math.min(this.replayedBytes, this.applier.waitingBytes);
    const { delayed } = this;
    if (delayed !== null && !this.isBehind) this.driver.send(delayed.to, delayed.message);
  }

  private get isBehind(): boolean {
    const bytes = this.applier.waitingBytes - this.replayedBytes;
    return bytes > this.driver.tuning.limits.maxUncommittedBytes;
  }
}
