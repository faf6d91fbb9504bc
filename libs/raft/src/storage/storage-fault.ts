import { isError, messageOf } from '../any-error.js';
import { StorageError } from '../errors.js';

/** A node that cannot read its volume does not know whether another copy of the data exists. */
export const afterDamage =
  "Nothing was changed. Move the volume's files aside, but keep them: they may be the only copy of the data. " +
  'If the other members have a leader, join the node to its cluster again. Otherwise, recover the cluster from an ' +
  'intact member, or restore a backup or a snapshot file of this volume.';

/** Whether `error` is the system's error of this code. */
export function isCode(error: unknown, code: string): boolean {
  return isError(error) && 'code' in error && error.code === code;
}

/** Converts an error of the system to a StorageError. Its message begins with `tried`. */
export function storageFault(tried: string, cause: unknown): StorageError {
  if (cause instanceof StorageError) return cause;
  const full = isCode(cause, 'ENOSPC') || isCode(cause, 'EDQUOT');
  return full
    ? new StorageError('full', `${tried}: ${messageOf(cause)}. Free some space.`, cause)
    : new StorageError('failed', `${tried}: ${messageOf(cause)}`, cause);
}

/** Awaits `work`. @throws StorageError whose message begins with `tried` */
export async function attempt<T>(tried: string, work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    throw storageFault(tried, error);
  }
}

/**
 * Durable bytes have changed. The node must not continue: it may have lost a vote or an entry that it
 * acknowledged.
 */
export function corrupt(
  file: string,
  offset: number,
  found: string,
  advice = afterDamage,
): StorageError {
  return new StorageError('corrupt', `${file} is corrupt at byte ${offset}: ${found}. ${advice}`);
}

/** A file that was durable no longer exists. */
export function missing(file: string, evidence: string): StorageError {
  return new StorageError('corrupt', `${file} is missing: ${evidence}. ${afterDamage}`);
}
