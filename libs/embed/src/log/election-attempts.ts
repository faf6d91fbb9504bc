import type { RaftEvent } from '@quorate/raft';

/** Number of attempts without a leader after which most are no longer logged. */
const loggedInFull = 10;
/** Interval of the attempts that are still logged then. */
const reducedIntervalMs = 60_000;

const attemptEvents: ReadonlySet<RaftEvent['type']> = new Set([
  'election-timeout',
  'election-started',
  'vote-received',
  'vote-cast',
  'role-changed',
]);
/** An attempt starts with an election timeout of this node, or with another node's request for a vote. */
const firstEvents: ReadonlySet<RaftEvent['type']> = new Set(['election-timeout', 'vote-cast']);

/**
 * Decides which election events are logged. Without a quorum, the remaining nodes try to elect a leader every
 * second, possibly for days. Logging all of that would fill the disk and hide other events.
 */
export class ElectionAttempts {
  private attempts = 0;
  private loggedAt = -Infinity;
  private isLogging = true;

  /** @param onReduced called when most attempts are no longer logged from now on */
  constructor(private readonly onReduced: (attempts: number) => void) {}

  isLogged(event: Pick<RaftEvent, 'type' | 'at'>): boolean {
    if (isEnd(event)) {
      this.attempts = 0;
      this.isLogging = true;
    }
    if (!attemptEvents.has(event.type)) return true;
    if (firstEvents.has(event.type)) this.begin(event.at);
    return this.isLogging;
  }

  private begin(at: number): void {
    this.attempts++;
    if (this.attempts === loggedInFull + 1) this.onReduced(loggedInFull);
    this.isLogging = this.attempts <= loggedInFull || at - this.loggedAt >= reducedIntervalMs;
    if (this.isLogging) this.loggedAt = at;
  }
}

/** Whether this node knows a leader again. */
function isEnd(event: Pick<RaftEvent, 'type'> & { readonly leader?: unknown }): boolean {
  return (
    event.type === 'election-won' || (event.type === 'leader-changed' && event.leader !== null)
  );
}
