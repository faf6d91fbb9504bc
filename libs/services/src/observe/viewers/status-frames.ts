import type { NodeClock, NodeStatus, StatusFrame } from '@quorate/contract';

/** Interval of frames without a change. They update the timers and show that the node works. */
const UNCHANGED_INTERVAL_MS = 250;

/** Creates a frame as soon as the status has changed, and at intervals while it has not. */
export class StatusFrames {
  #frame = 0;
  #sentAt = -Infinity;
  #sent: NodeStatus | null = null;

  constructor(
    private readonly run: string,
    private readonly clock: NodeClock,
  ) {}

  /** The frame that is due at `now` (milliseconds, monotonic), or null. */
  next(now: number, status: NodeStatus): StatusFrame | null {
    if (now - this.#sentAt < UNCHANGED_INTERVAL_MS && !this.#hasChanged(status)) return null;
    this.#sent = status;
    this.#sentAt = now;
    this.#frame += 1;
    const { run, clock } = this;
    return { run, frame: this.#frame, at: now, time: Date.now(), clock, status };
  }

  #hasChanged(status: NodeStatus): boolean {
    if (this.#sent === null) return true;
    // On a busy node this cheap check is usually true and saves the next one.
    if (status.appliedIndex !== this.#sent.appliedIndex) return true;
    return withoutTimers(status) !== withoutTimers(this.#sent);
  }

  /** Makes the next frame due at once, for a new client. */
  renew(): void {
    this.#sentAt = -Infinity;
  }
}

/** The part of the status whose changes are sent at once. Timers are left out because they change constantly. */
function withoutTimers(status: NodeStatus): string {
  return JSON.stringify({
    ...status,
    leaderContactMs: null,
    electionInMs: null,
    peers: status.peers.map((peer) => ({ ...peer, lastContactMs: null })),
    faults: status.faults?.map(({ id }) => id),
  });
}
