import type { NodeId, Timing } from '@quorate/raft';
import { isVoter } from '@quorate/raft/internals';
import type { Journal } from '../journal.js';
import type { Timeline } from '../time/timeline.js';
import { rules } from './rules.js';
import type { Step } from './subject.js';

interface Run {
  readonly timeline: Timeline;
  readonly timing: Timing;
}

/** Checks that nothing waits for a timeout. That holds only from `start` to `stop`, while a formed cluster has no faults. */
export class Delays {
  private run: Run | null = null;
  private startedAt = 0;
  /** The last time at which there was a leader that was not handing over. */
  private ledAt = 0;

  constructor(private readonly journal: Journal) {}

  start(run: Run): void {
    this.run = run;
    this.startedAt = this.ledAt = run.timeline.now;
  }

  stop(): void {
    this.run = null;
  }

  timedOut(
    id: NodeId,
    { kind, timeoutMs }: { kind: string; timeoutMs: number },
    error: unknown,
  ): void {
    if (this.run === null || this.run.timeline.now - timeoutMs < this.startedAt) return;
    const detail = `a ${kind} at ${id} has waited ${timeoutMs} ms: ${String(error)}`;
    this.journal.violate(rules.noTimeouts, detail);
  }

  stepped({ subject: { id, core } }: Step): void {
    if (this.run === null) return;
    const { timeline, timing } = this.run;
    const waitedMs = timeline.now - this.ledAt;
    // The election timers began at the last heartbeat before the hand-over.
    if (waitedMs >= timing.electionMs[0] - timing.heartbeatMs) {
      const detail = `no leader has accepted writes for ${waitedMs.toFixed(0)} ms`;
      this.journal.violate(rules.quickHandover, detail);
    }
    const leads = core.role === 'leader' && isVoter(core.configuration, id);
    if (leads && core.status(0).transferTo === null) this.ledAt = timeline.now;
  }
}
