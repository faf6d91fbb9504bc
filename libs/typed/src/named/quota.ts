/** The limits that the quota sets for one change. Only its sender checks them, so they decide no result of a command. */
import { RaftError } from '@quorate/raft';
import { final } from '../calls.js';
import type { Growth } from './state-size.js';

const MIB = 1024 * 1024;
/** Each member has room for this, however small the quota is. */
const leastBytes = 8 * MIB;
/** A member has room for a second store, which a snapshot needs too. A migration may need a little more. */
const migrationShare = 1 / 4;
/** No byte of a change counts more than this. */
const costOfByte = 32;

/** The quota that a state shares with the store. */
export interface Quota {
  /** Infinity if there is none. */
  limitBytes(): number;
  /** Why the state cannot grow by these bytes. null if it can. */
  refusalOfGrowth(addedBytes: number): RaftError | null;
  /** The same for the heap of this replica, which may have less room than the quota. */
  ownRefusalOfGrowth(addedBytes: number): RaftError | null;
}

/** Whether the sender must measure this change, because a member could run out of memory before the log refuses it. */
export function isLarge(change: Uint8Array, quota: Quota | undefined): boolean {
  if (quota === undefined) return false;
  const mostBytes = change.length * costOfByte;
  return mostBytes > sizeOf(quota) || quota.ownRefusalOfGrowth(mostBytes) !== null;
}

/** Why the change must not be sent. null if it can be. */
export function refusalBeforeSending(
  change: Uint8Array,
  quota: Quota,
  measure: () => Growth & { readonly isUpgrade: boolean },
): RaftError | null {
  const size = sizeOf(quota);
  const textBytes = textBytesOf(change);
  if (textBytes > size) return tooLargeFor(size, textBytes);
  const { net, added, isUpgrade } = measure();
  const extra = size * migrationShare;
  if (added > size + extra) return tooLargeFor(size + extra, added);
  const refusalOf = (bytes: number) =>
    quota.refusalOfGrowth(bytes) ?? quota.ownRefusalOfGrowth(bytes);
  return isUpgrade && refusalOf(net - extra) === null ? null : refusalOf(net);
}

function sizeOf(quota: Quota): number {
  return Math.max(quota.limitBytes(), leastBytes);
}

/** One character beyond Latin-1 makes every character of a text take two bytes on the heap. */
function textBytesOf({ buffer, byteOffset, length }: Uint8Array): number {
  const characters = Buffer.from(buffer, byteOffset, length).toString().length;
  return characters === length ? length : Math.max(length, 2 * characters);
}

function tooLargeFor(allowed: number, needed: number): RaftError {
  const message =
    `this change needs ${Math.ceil(needed / MIB)} MiB on each member, and the quota allows ${Math.floor(allowed / MIB)} MiB for one change. ` +
    `Nothing was changed. Split it into ${Math.ceil(needed / allowed)} or more steps, each with a part of the data.`;
  return new RaftError('quota-exceeded', message, final);
}
