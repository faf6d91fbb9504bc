// Keys and leases share the deadlines of the state machine. These names are in snapshots.

export const keyDeadline = (key: string): string => `k${key}`;
export const leaseDeadline = (lease: number): string => `l${lease}`;

export function ownerOfDeadline(name: string): { key: string } | { lease: number } {
  return name.startsWith('k') ? { key: name.slice(1) } : { lease: Number(name.slice(1)) };
}
