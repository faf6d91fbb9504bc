import { printable } from '@quorate/client/transfer';
import {
  LeaseDetails,
  LeaseGranted,
  LeaseList,
  type LeaseSummary,
  Removed,
} from '@quorate/contract';
import { allPages } from '../all-pages.js';
import { type Context, show, showChange } from '../context.js';
import { table } from '../output/table.js';

export async function listLeases(context: Context): Promise<void> {
  const leases = await allPages(context.client, { path: '/leases' }, LeaseList);
  await show(context, { leases }, leaseTable(leases));
}

export async function showLease(context: Context, id: number): Promise<void> {
  const lease = await context.client.request({ path: `/leases/${id}` }, LeaseDetails);
  const keys = lease.keys.map((key) => `key\t${printable(key)}`);
  const locks = lease.locks.map((name) => `lock\t${printable(name)}`);
  await show(context, lease, [leaseTable([lease]), ...keys, ...locks].join('\n'));
}

/** Prints only the id, for a variable of the shell. */
export async function grantLease(context: Context, ttlMs: number): Promise<void> {
  const request = { method: 'POST', path: '/leases', query: { ttlMs } } as const;
  const lease = await context.client.request(request, LeaseGranted);
  await showChange(context, lease, String(lease.id));
}

export async function renewLease(context: Context, id: number): Promise<void> {
  const request = { method: 'POST', path: `/leases/${id}/renew` } as const;
  const lease = await context.client.request(request, LeaseGranted);
  await showChange(context, lease, `renewed for ${seconds(lease.ttlMs)}`);
}

export async function revokeLease(context: Context, id: number): Promise<void> {
  const answer = await context.client.request({ method: 'DELETE', path: `/leases/${id}` }, Removed);
  await showChange(context, answer, answer.existed ? 'revoked' : 'the lease did not exist');
}

function leaseTable(leases: readonly LeaseSummary[]): string {
  const rows = leases.map(({ id, ttlMs, remainingMs }) => [
    String(id),
    seconds(ttlMs),
    seconds(remainingMs),
  ]);
  return table(['LEASE', 'TTL', 'LEFT'], rows);
}

function seconds(ms: number): string {
  return `${ms / 1000}s`;
}
