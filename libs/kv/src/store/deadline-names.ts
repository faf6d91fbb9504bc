// Keys, leases and limits share the deadlines of the state machine. These names are in snapshots.

export const keyDeadline = (key: string): string => `k${key}`;
export const leaseDeadline = (lease: number): string => `l${lease}`;
/** Lets the store count further keys of new limits. */
export const countingDeadline = 'c';

export const isLeaseDeadline = (name: string): boolean => name.startsWith('l');

export function ownerOfDeadline(name: string): { key: string } | { lease: number } {
  return isLeaseDeadline(name) ? { lease: Number(name.slice(1)) } : { key: name.slice(1) };
}
