import type { Client } from '@quorate/client';
import type { NodeStatus } from '@quorate/contract';
import { CommandError, exitCodeOf, hasCode, messageOf } from '../errors.js';
import { connectionErrors, lostVoters, quorumOf } from './quorum.js';

const diagnosisTimeoutMs = 2000;
/** Short, because a hanging member must not delay a result that is already known. */
export const warningTimeoutMs = 500;

const quorumAdvice =
  'A majority of the voters must run and reach each other. See `quorate status`.';

/** The status of the first node in `--url` that responds. It only explains a result, so a failure yields null. */
export function contactedStatus(client: Client, maxMs?: number): Promise<NodeStatus | null> {
  return client.status(diagnosisOptions(client, maxMs)).catch(() => null);
}

/** Whether the cluster is known to run its application's state machine instead of the store. */
export async function lacksStore(client: Client): Promise<boolean> {
  return (await contactedStatus(client))?.hasStore === false;
}

export function diagnosisOptions({ timeoutMs }: Client, maxMs = diagnosisTimeoutMs) {
  return { timeoutMs: Math.min(timeoutMs, maxMs) };
}

/** Names the unreachable voters if a command has failed without a leader. Keeps the exit code, and returns other errors unchanged. */
export async function withLostVoters(client: Client, cause: unknown): Promise<unknown> {
  const own = isOutage(cause) ? await contactedStatus(client, warningTimeoutMs) : null;
  const problem = own?.leader === null ? lostContact(own) : null;
  if (problem === null) return cause;
  const message = `${messageOf(cause)} ${problem} ${quorumAdvice}`;
  return new CommandError(exitCodeOf(cause), message, { cause });
}

export async function whyUnhealthy(client: Client, cause: unknown): Promise<string> {
  const own = isOutage(cause) ? await contactedStatus(client) : null;
  if (own === null) return messageOf(cause);
  // A load balancer can send the read to a dead node, and the status request to a ready one.
  if (own.unreadiness === null && quorumOf(own, [own]).failureTolerance !== null) {
    return `${messageOf(cause)} ${own.id} has responded since, and reaches a quorum. Check the connection and any load balancer, or try again.`;
  }
  return [
    'No quorum has responded.',
    lostContact(own) ?? `${own.id} is running, but could not confirm a read in time.`,
    ...(own.unreadiness ? [own.unreadiness] : []),
    quorumAdvice,
  ].join(' ');
}

/** A node holds a request until it has a quorum, so a timeout does not mean that the node is down. */
function isOutage(error: unknown): boolean {
  return ['timeout', 'unreachable', 'no-leader', 'not-leader'].some((code) => hasCode(error, code));
}

function lostContact(own: NodeStatus): string | null {
  const lost = lostVoters(own).map(({ id }) => id);
  if (lost.length === 0) return null;
  return [
    `${own.id} is running, but cannot reach ${lost.join(', ')}.`,
    ...connectionErrors(own),
  ].join(' ');
}
