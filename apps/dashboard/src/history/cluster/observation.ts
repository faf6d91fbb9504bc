import type { NodeProcess, NodeStatus } from '@quorate/contract';

/** State of a socket of this page. */
export const links = ['connecting', 'open', 'closed'] as const;
export type Link = (typeof links)[number];

/**
 * Why a server that answers requests accepts no socket of this page:
 * - `token`, `no-token`: it does not know the user's token, or there is none
 * - `origin`: it does not allow the address of this page
 * - `websocket`: something else, usually a proxy that passes no WebSockets on
 * - `other-node`: another node answers at its address
 * - `login`: a proxy wants the user to sign in
 */
export const refusals = [
  'token',
  'no-token',
  'origin',
  'websocket',
  'other-node',
  'login',
] as const;
export type Refusal = (typeof refusals)[number];

/** What this page knows about one node, from the node itself and from the supervisor. */
export interface Observation {
  readonly id: string;
  /** Its address for this page; null if unknown. */
  readonly url: string | null;
  /** Its process, as the supervisor reports; null for a node that was started elsewhere. */
  readonly process: NodeProcess | null;
  /** The node's latest status. */
  readonly status: NodeStatus | null;
  /** When the status arrived, page time, ms. */
  readonly heardAt: number | null;
  /** Last contact, page time. Later than the status if newer frames were removed. */
  readonly lastHeardAt: number | null;
  /** Whether it has just started or resumed, so that its peers may not have connected yet. */
  readonly isReconnecting: boolean;
  /** Whether later records show that it was gone, although its peers' last statuses may still count it. */
  readonly isLost?: boolean;
  readonly link: Link;
  /** When the link got this state, page time; null if unknown. */
  readonly linkAt: number | null;
  /** Why the socket is not open, or why its messages cannot be read. */
  readonly problem: string | null;
  readonly refusal?: Refusal | undefined;
}

/**
 * - `live`: its latest status is recent
 * - `silent`: connected, but without a recent status
 * - `paused`, `stopping`, `dead`: the supervisor says so
 * - `starting`: the supervisor says so, or the first status of a new socket may still be on its way
 * - `unreachable`: no connection, for an unknown reason
 */
export type Liveness =
  | 'live'
  | 'silent'
  | 'paused'
  | 'stopping'
  | 'dead'
  | 'starting'
  | 'unreachable';

/** A status older than this is outdated, ms. */
export const staleAfterMs = 2_000;

/** While the supervisor is connected, its report about the process counts more than the node's status. */
export function livenessOf(seen: Observation, supervisor: Link, now: number): Liveness {
  const state = supervisor === 'open' ? seen.process?.state : undefined;
  if (state === 'exited') return 'dead';
  if (state === 'paused') return 'paused';
  if (state === 'stopping') return 'stopping';
  if (seen.isLost) return 'unreachable';
  if (seen.link === 'open') {
    const isRecent = (at: number | null) => at !== null && now - at <= staleAfterMs;
    if (isRecent(seen.lastHeardAt)) return 'live';
    return seen.problem === null && isRecent(seen.linkAt) ? 'starting' : 'silent';
  }
  if (state === 'starting') return 'starting';
  return seen.link === 'closed' ? 'unreachable' : 'starting';
}

/** Whether a node does not report to this page, but is not known to be down. */
export const mayBeRunning = (liveness: Liveness): boolean =>
  liveness === 'silent' || liveness === 'unreachable' || liveness === 'starting';

/** How a process ended, for example `SIGABRT` or `exit 1`; null if it runs, was killed, or if unknown. */
export function exitInWords(process: NodeProcess): string | null {
  if (process.exitSignal) return process.exitSignal === 'SIGKILL' ? null : process.exitSignal;
  return process.exitCode === null ? null : `exit ${process.exitCode}`;
}
