import { type Fence, QuorateError } from '@quorate/client';
import { isObject, isOutage, ownReplicaOf } from '@quorate/client/internals';
import type { Failed } from './attempt.js';
import type { WorkerContext } from './context.js';
import type { Presence } from './presence.js';

/** A cluster that answers no read in this time counts as away. */
const probeMs = 1000;

/** Decides whether a handler has failed because of its job. Only then does the attempt count. */
export class Blame {
  /** The error with which a typed state has refused this program for good. */
  #outdated: unknown = null;
  #isReported = false;

  constructor(
    private readonly context: WorkerContext,
    private readonly presence: Presence,
  ) {}

  /** Whether this program cannot use one of its typed states, and so would fail every job. Reports that once. */
  isProgramRefused(): boolean {
    const refusal = this.#outdated ?? ownReplicaOf(this.context.db)?.refusal() ?? null;
    const isNew = refusal !== null && !this.#isReported;
    this.#isReported = refusal !== null;
    if (isNew) this.context.settings.onError(refusal);
    return refusal !== null;
  }

  /** @param fence of the job's claim */
  async isOnJob({ type, error }: Failed, fence: Fence): Promise<boolean> {
    if (this.isProgramRefused()) return false;
    if (type === 'timed-out') return this.#clusterAnswers();
    const codes = codesOf(error);
    // From a client, this code is about the program of a node.
    if (codes.includes('older-program') && !(error instanceof QuorateError)) {
      this.#outdated = error;
      return false;
    }
    if (!codes.some(mayComeFromOutage)) return true;
    if (this.context.settings.signal.aborted || codes.includes('leadership-lost')) return false;
    // The handler may use another cluster, or too short a time limit. So the worker must see the outage, too.
    return fence === this.presence.fence && this.#clusterAnswers();
  }

  async #clusterAnswers(): Promise<boolean> {
    const { db, layout, terms } = this.context;
    try {
      await db.get(layout.bell, { ...terms, timeoutMs: probeMs });
      return true;
    } catch (error) {
      this.context.interrupted(error);
      return false;
    }
  }
}

/** The codes in anything that a handler has thrown. An application often wraps an error. */
function codesOf(error: unknown): string[] {
  return [error, isObject(error) ? error.cause : null].flatMap((each) =>
    isObject(each) && typeof each.code === 'string' ? [each.code] : [],
  );
}

/** An outage also ends the locks of a handler, and a node that stops closes its client. */
function mayComeFromOutage(code: string): boolean {
  return isOutage(new QuorateError(code, '')) || code === 'lock-lost' || code === 'closed';
}
