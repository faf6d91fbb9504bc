import { performance } from 'node:perf_hooks';
import { RaftError, type RaftNode } from '@quorate/raft';
import type { Logger, ReadyOptions } from '../options.js';
import { pause } from '../real-timers.js';

const pollMs = 20;
/** A healthy start needs less time, so it prints no warning. */
const warningIntervalMs = 5000;

interface Replica {
  readonly node: RaftNode<unknown>;
  readonly unreadiness: string | null;
}

/** See `Embedded.ready`. */
export async function untilReady(
  replica: Replica,
  log: Pick<Logger, 'info' | 'warn'>,
  { timeoutMs = Infinity, signal }: ReadyOptions = {},
): Promise<void> {
  let reason = obstacleOf(replica);
  if (reason === null) return;
  log.info(`not ready yet: ${reason}`);
  const begun = performance.now();
  let warned = { reason: '', at: begun };
  const { closing } = replica.node.internals;
  for (; reason !== null; reason = obstacleOf(replica)) {
    const now = performance.now();
    if (closing.aborted) throw notReady('stopped', 'the node has stopped', reason);
    if (signal?.aborted === true) throw notReady('aborted', 'the wait was aborted', reason);
    if (now - begun >= timeoutMs) throw notReady('deadline', `${timeoutMs} ms have passed`, reason);
    if (reason !== warned.reason && now - warned.at >= warningIntervalMs) {
      log.warn(`still not ready: ${reason}`);
      warned = { reason, at: now };
    }
    await pause(pollMs);
  }
}

/** A replica that has caught up may start its application, even if it cannot forward requests. That is always its last reason. */
function obstacleOf(replica: Replica): string | null {
  const { unreadiness } = replica;
  if (unreadiness === null) return null;
  const { node } = replica;
  return unreadiness === node.unreadiness ? node.internals.replicaUnreadiness() : unreadiness;
}

function notReady(code: RaftError['code'], what: string, reason: string): RaftError {
  const details = { outcome: 'not-applied', retryable: code === 'deadline' } as const;
  return new RaftError(code, `${what}, and this replica is not ready: ${reason}`, details);
}
