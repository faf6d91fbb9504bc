import { performance } from 'node:perf_hooks';
import { electorateOf, type NodeStatus } from '@quorate/contract';
import type { RaftNode } from '@quorate/raft';
import type { LastingWarnings } from '../log/lasting-warnings.js';

/** A longer time between two checks shows that this process was paused. */
const punctualMs = 1100;
/** Loading a program blocks its event loop. So pauses are logged once the node has been ready, or after this time. */
const startMs = 10_000;

/** A short delay must not hide a much longer one. */
const magnitude = (ms: number) => Math.floor(Math.log2(ms));

/** Reports the pauses of this process and its slow disk writes. */
export class DelayWatch {
  #startEndsAt = Infinity;
  /** The first check counts as late, because nothing has measured the pauses before it. */
  #lookedAt = -Infinity;
  #wasLate = false;
  /** How long the event loop had worked at the last two checks, the earlier one first. */
  #activeMs: [number, number] = [0, 0];
  /** The checks that have found a write too slow for an ordinary election, since one found only faster writes. */
  #slowChecks = 0;

  constructor(
    private readonly node: RaftNode<unknown>,
    private readonly volumeDir: string | null,
    private readonly warnings: LastingWarnings,
  ) {}

  /** Call this once a second. */
  look(now: number, status: NodeStatus): void {
    const { node, volumeDir, warnings } = this;
    const { pauseMs, writeMs } = node.internals.meters.takeLongest();
    const voters = new Set(electorateOf(status).flat());
    if (pauseMs > 0 && now > this.#startEndsAt && voters.has(status.id) && voters.size > 1) {
      const detail = ` for at least ${Math.round(pauseMs)} ms, which can cause an election. Move long synchronous work to a worker thread, and check for CPU limits, swapping or a suspended machine. If such pauses are expected, raise RAFT_ELECTION_MS on all nodes.`;
      const fact = `this process (${status.id}) was paused or its event loop was blocked`;
      warnings.report(fact, { detail, kind: 'recurring', variant: magnitude(pauseMs) });
    }
    // A pause also delays the result of a write, which may arrive just after the late check.
    const isLate = now - this.#lookedAt > punctualMs;
    const diskMs = isLate || this.#wasLate ? 0 : writeMs;
    const delaysElection = this.#delaysElection(pauseMs > 0 ? 0 : diskMs, status);
    if ((diskMs > 1000 || delaysElection) && volumeDir !== null) {
      const detail = `: a write to the volume ${volumeDir} took ${Math.round(writeMs)} ms. Reduce other load on that disk, or move the volume to a faster one. If the disk is idle, the write may have waited for Node.js's thread pool: raise UV_THREADPOOL_SIZE, or limit concurrent hashing and compression.`;
      const fact = `the disk writes of ${status.id} are slow`;
      warnings.report(fact, { detail, kind: 'recurring', variant: magnitude(writeMs) });
    }
    this.#startEndsAt = Math.min(this.#startEndsAt, node.unreadiness ? now + startMs : now);
    this.#lookedAt = now;
    this.#wasLate = isLate;
  }

  /** An election needs two writes in a row. A pause of that length can fall between two checks, so busy time does not count. */
  #delaysElection(writeMs: number, { leader, timing }: NodeStatus): boolean {
    const [earlier, last] = this.#activeMs;
    const { active } = performance.eventLoopUtilization();
    this.#activeMs = [last, active];
    const isSlow = writeMs - Math.max(last - earlier, active - last) > timing.electionMs[0] / 2;
    if (writeMs > 0) this.#slowChecks = isSlow ? this.#slowChecks + 1 : 0;
    return isSlow && this.#slowChecks > 1 && leader === null;
  }
}
