import {
  type LogEntry,
  LogPage,
  type MemberChanges,
  Probed,
  SnapshotTaken,
  Written,
} from '@quorate/contract';
import type { Address } from './node-stream.js';
import { callAt, request, requestJson, withNode } from './request.js';

// Each request rejects with a `RequestFailure`.

/** Longer than the node's own timeout. */
const slow = { timeoutMs: 30_000 };

/** Entries of a node's own log. */
export const readLog = (node: Address, from: number, limit: number) =>
  requestJson(callAt(node, 'GET', `/log?from=${from}&limit=${limit}`), LogPage);

/** One entry of a node's own log; null when it holds none at this index. */
export async function readEntry(node: Address, index: number): Promise<LogEntry | null> {
  const { entries } = await readLog(node, index, 1);
  return entries.find((entry) => entry.index === index) ?? null;
}

/** Returns the position of the change's entry, once committed. */
export const changeMembers = (member: Address, changes: MemberChanges) =>
  requestJson({ ...callAt(member, 'POST', '/members/changes', changes), ...slow }, Written);

/** Asks a node which node answers at a peer address, `host:port`. Nothing changes. */
export const probe = (node: Address, address: string) =>
  requestJson(callAt(node, 'POST', '/probe', { address }), Probed);

/** Makes a blank node the first member of a new cluster. */
export async function bootstrap(node: Address): Promise<void> {
  await request(callAt(node, 'POST', '/bootstrap'));
}

/** Transfers leadership through any member. Resolves once another node leads. */
export async function transferLeadership(member: Address, to: string): Promise<void> {
  const path = `/leadership/transfer?to=${encodeURIComponent(to)}`;
  await request({ ...callAt(member, 'POST', path), ...slow });
}

export const forceElection = (node: Address) => request(callAt(node, 'POST', '/election'));

/** Answers once the snapshot is durable. */
export const takeSnapshot = (node: Address) =>
  requestJson({ ...callAt(node, 'POST', '/snapshot'), ...slow }, SnapshotTaken);

/** Ends a lease, with its keys and locks. */
export async function revokeLease(node: Address, lease: number): Promise<void> {
  await request(callAt(node, 'DELETE', `/leases/${lease}`));
}

/** Takes a lock from the grant with this token, if that still holds it. */
export const evictHolder = (node: Address, lock: string, token: number) =>
  withNode(node, (client) => client.unlock(lock, { ifToken: token }));
