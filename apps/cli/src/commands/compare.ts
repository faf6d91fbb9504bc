import { setTimeout as sleep } from 'node:timers/promises';
import type { MemberStatus } from '@quorate/client';
import {
  type ComparedMember,
  compareReplicas,
  comparisonSummary,
  differenceAdvice,
  StateHash,
} from '@quorate/contract';
import { type Context, show } from '../context.js';
import { CommandError, escaped, exitCodes } from '../errors.js';
import { table } from '../output.js';
import { statusesIn } from './quorum.js';

const statusTimeoutMs = 5000;
/** A majority can be wrong, because a replay can change a state. */
const repairAdvice =
  'To repair a lasting difference, find the member whose data is right, which may be in the minority. Stop all writes, back it up with `quorate snapshot FILE --stale --url URL`, and restore the cluster from that file: see docs/operations/back-up.md.';

/** Compares the states of all members. Fails if they differ, or if one was not compared. */
export async function compare(context: Context): Promise<void> {
  const deadline = performance.now() + context.client.timeoutMs;
  const reports = await context.client.memberStatuses();
  const members = reports.map((report) => comparedMember(context, report));
  const comparison = await compareReplicas(members, sleep, () => performance.now() < deadline);
  const rows = comparison.members.map((one) => [
    one.id,
    'hash' in one ? one.hash.slice(0, 16) : 'not compared',
  ]);
  const summary = escaped(comparisonSummary(comparison));
  await show(context, comparison, `${table(['NODE', 'HASH'], rows)}\n\n${summary}`);
  for (const one of comparison.members) {
    if ('error' in one) context.printError(`${one.id} was not compared: ${one.error}\n`);
  }
  if (comparison.verdict === 'different') {
    const hasStore = statusesIn(reports).some((status) => status.hasStore !== false);
    context.printError(`${[...differenceAdvice(hasStore), repairAdvice].join('\n')}\n`);
  }
  if (comparison.verdict !== 'equal') throw new CommandError(exitCodes.failed, '');
}

function comparedMember(context: Context, report: MemberStatus): ComparedMember {
  const node = 'error' in report ? report.error : context.nodeAt(report.url);
  const reached = () => (node instanceof Error ? Promise.reject(node) : Promise.resolve(node));
  return {
    ...report.member,
    appliedIndex: async () =>
      (await (await reached()).status({ timeoutMs: statusTimeoutMs })).appliedIndex,
    hashAt: async (index) =>
      (await reached()).request({ path: '/hash', query: { index } }, StateHash),
  };
}
