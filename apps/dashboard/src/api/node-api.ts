import {
  type LogEntry,
  LogPage,
  type MemberChange,
  Probed,
  SnapshotTaken,
  StateHash,
} from '@quorate/contract';
import type { Address } from './node-stream.js';
import { anyAnswer, request, withClient } from './request.js';

// Each request rejects with a `QuorateError`.

/** Longer than the node's own timeout. */
const slowMs = 30_000;
/** A node sends nothing while it hashes its state. */
const hashMs = 120_000;

/** Entries of a node's own log. */
export const readLog = (node: Address, from: number, limit: number) =>
  request(node, { path: '/log', query: { from, limit } }, LogPage);

/** One entry of a node's own log; null when it holds none at this index. */
export async function readEntry(node: Address, index: number): Promise<LogEntry | null> {
  const { entries } = await readLog(node, index, 1);
  return entries.find((entry) => entry.index === index) ?? null;
}

/** Returns the position of the change's entry, once committed. */
export const changeMembers = (
  member: Address,
  changes: readonly MemberChange[],
  expectedIndex?: number,
) => withClient(member, (client) => client.changeMembers(changes, { expectedIndex }), slowMs);

/** Asks a node which node answers at a peer address, `host:port`. Nothing changes. */
export const probe = (node: Address, address: string) =>
  request(node, { method: 'POST', path: '/probe', json: { address } }, Probed);

/** Makes a blank node the first member of a new cluster. */
export const bootstrap = (node: Address) =>
  request(node, { method: 'POST', path: '/bootstrap' }, anyAnswer);

/** Transfers leadership through any member. Resolves once another node leads. */
export const transferLeadership = (member: Address, to: string) =>
  withClient(member, (client) => client.transferLeadership(to), slowMs);

export const forceElection = (node: Address) =>
  request(node, { method: 'POST', path: '/election' }, anyAnswer);

/** The id keeps another node behind the same address from acting. */
export const actOnItself = (node: Address, action: 'kill' | 'restart') =>
  request(node, { method: 'POST', path: `/process/${action}`, query: { id: node.id } }, anyAnswer);

/** Answers once the snapshot is durable. */
export const takeSnapshot = (node: Address) =>
  request(node, { method: 'POST', path: '/snapshot' }, SnapshotTaken, slowMs);

export const readStatus = (node: Address) => withClient(node, (client) => client.status());

/** The hash of a node's state at a log index. */
export const readHash = (node: Address, index: number) =>
  request(node, { path: '/hash', query: { index } }, StateHash, hashMs);

/** Ends a lease, with its keys and locks. */
export const revokeLease = (node: Address, lease: number) =>
  request(node, { method: 'DELETE', path: `/leases/${lease}` }, anyAnswer);

/** Takes a lock from the grant with this token, if that grant still holds the lock. */
export const evictHolder = (node: Address, lock: string, token: number) =>
  withClient(node, (client) => client.unlock(lock, { ifToken: token }));
