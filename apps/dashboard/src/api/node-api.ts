import {
  type LogEntry,
  LogPage,
  type MemberChanges,
  Probed,
  type Removed,
  SnapshotTaken,
  Written,
} from '@quorate/contract';
import type { Address } from './node-streams.js';
import { request, requestJson, withNode } from './request.js';

/** Longer than the node's own timeout. */
const slowTimeoutMs = 30_000;

const json = (value: unknown) => ({ type: 'application/json', body: JSON.stringify(value) });

/**
 * Entries of a node's own log.
 * @throws {RequestFailure}
 */
export function readLog(node: Address, from: number, limit: number): Promise<LogPage> {
  const url = `${node.url}/log?from=${from}&limit=${limit}`;
  return requestJson({ serverName: node.id, method: 'GET', url }, LogPage);
}

/**
 * One entry of a node's own log; null when it holds none at this index.
 * @throws {RequestFailure}
 */
export async function readEntry(node: Address, index: number): Promise<LogEntry | null> {
  const { entries } = await readLog(node, index, 1);
  return entries.find((entry) => entry.index === index) ?? null;
}

/**
 * Asks a member to change the membership; returns the position of its entry, once committed.
 * @throws {RequestFailure}
 */
export async function changeMembers(member: Address, changes: MemberChanges): Promise<Written> {
  const url = `${member.url}/members/changes`;
  const call = { serverName: member.id, method: 'POST', url, timeoutMs: slowTimeoutMs } as const;
  return requestJson({ ...call, ...json(changes) }, Written);
}

/**
 * Asks a node which node answers at a peer address, `host:port`. Nothing changes.
 * @throws {RequestFailure}
 */
export async function probe(node: Address, address: string): Promise<Probed> {
  const url = `${node.url}/probe`;
  return requestJson({ serverName: node.id, method: 'POST', url, ...json({ address }) }, Probed);
}

/**
 * Makes a blank node the first member of a new cluster.
 * @throws {RequestFailure}
 */
export async function bootstrap(node: Address): Promise<void> {
  await request({ serverName: node.id, method: 'POST', url: `${node.url}/bootstrap` });
}

/**
 * Transfers leadership through any member. Resolves once another node leads.
 * @throws {RequestFailure}
 */
export async function transferLeadership(member: Address, to: string): Promise<void> {
  const url = `${member.url}/leadership/transfer?${new URLSearchParams({ to }).toString()}`;
  await request({ serverName: member.id, method: 'POST', url, timeoutMs: slowTimeoutMs });
}

/**
 * Makes a node start an election now.
 * @throws {RequestFailure}
 */
export async function forceElection(node: Address): Promise<void> {
  await request({ serverName: node.id, method: 'POST', url: `${node.url}/election` });
}

/**
 * Makes a node take a snapshot; answers once it is durable.
 * @throws {RequestFailure}
 */
export async function takeSnapshot(node: Address): Promise<SnapshotTaken> {
  const url = `${node.url}/snapshot`;
  return requestJson(
    { serverName: node.id, method: 'POST', url, timeoutMs: slowTimeoutMs },
    SnapshotTaken,
  );
}

/**
 * Ends a lease, with its keys and locks.
 * @throws {RequestFailure}
 */
export async function revokeLease(node: Address, lease: number): Promise<void> {
  await request({ serverName: node.id, method: 'DELETE', url: `${node.url}/leases/${lease}` });
}

/**
 * Takes a lock from the grant with this token, if that still holds it.
 * @throws {RequestFailure}
 */
export function evictHolder(node: Address, lock: string, token: number): Promise<Removed> {
  return withNode(node, (client) => client.unlock(lock, { ifToken: token }));
}
