import type { RaftNode } from '@quorate/raft';
import { describe, describeMembers } from '@quorate/services';
import { ElectionAttempts } from './election-attempts.js';
import type { Log } from './log.js';

/** Writes the events of a node to its log, until it closes. */
export async function logEvents(node: RaftNode<unknown>, log: Log): Promise<void> {
  // No event reports the state with which the node starts.
  const { configuration, role, term } = node.status;
  log.info(
    `initial configuration, index ${configuration.index}: ${describeMembers(configuration)}`,
  );
  log.info(`entering ${role} state, term ${term}`);

  const attempts = new ElectionAttempts((count) => {
    log.warn(
      `no leader after ${count} election attempts: from now on, one attempt per minute is logged`,
    );
  });
  for await (const event of node.events({ since: 1 })) {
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
