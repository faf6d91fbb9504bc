import type { RaftEvent, RaftNode } from '@quorate/raft';
import { MemoryTransport } from '@quorate/raft/internals';
import { describe, describeMembers } from '@quorate/services';
import type { Log } from './log.js';

/** Writes the events of a node to its log, until it closes or the signal aborts. */
export async function logEvents(
  node: RaftNode<unknown>,
  log: Log,
  signal?: AbortSignal,
): Promise<void> {
  // No event reports the state with which the node starts.
  const { configuration, role, term, address } = node.status;
  log.info(
    `initial configuration, index ${configuration.index}: ${describeMembers(configuration)}`,
  );
  log.info(`entering ${role} state, term ${term}`);
  // An operator needs this address to add the node to a cluster.
  const hasPeerPort = !(node.internals.options.transport instanceof MemoryTransport);
  if (configuration.members.length === 0 && hasPeerPort) log.info(`peer address: ${address}`);

  const attempts = new ElectionAttempts((count) => {
    log.warn(
      `${count} election attempts in the cluster without a new leader: from now on, one attempt per minute is logged`,
    );
  });
  for await (const event of node.events({ since: 1, ...(signal && { signal }) })) {
    if (event.type === 'dropped') {
      log.warn(`${event.count} events are missing in the log, because there were too many`);
    } else if (attempts.isLogged(event)) {
      log.attempt('logging an event', () => {
        const { level, text } = describe(event);
        log.print(level, text, { event });
      });
    }
  }
}

/** Number of attempts since the last change of leader after which most are no longer logged. */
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
 * second, possibly for days. So does a node that the leader cannot reach. Logging all of that would fill the disk and hide other events.
 */
export class ElectionAttempts {
  #attempts = 0;
  #hasLeader = false;
  #loggedAt = -Infinity;
  #isLogging = true;

  /** @param onReduced called when most attempts are no longer logged from now on, unless this node has a leader */
  constructor(private readonly onReduced: (attempts: number) => void) {}

  isLogged(event: Pick<RaftEvent, 'type' | 'at'> & { readonly leader?: unknown }): boolean {
    if (event.type === 'election-won' || event.type === 'leader-changed') {
      this.#hasLeader = event.leader !== null;
      this.#attempts = 0;
      this.#isLogging = true;
    }
    if (!attemptEvents.has(event.type)) return true;
    if (firstEvents.has(event.type)) this.#begin(event.at);
    return this.#isLogging;
  }

  #begin(at: number): void {
    this.#attempts++;
    if (this.#attempts === loggedInFull + 1 && !this.#hasLeader) this.onReduced(loggedInFull);
    this.#isLogging = this.#attempts <= loggedInFull || at - this.#loggedAt >= reducedIntervalMs;
    if (this.#isLogging) this.#loggedAt = at;
  }
}
