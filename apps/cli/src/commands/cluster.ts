import { type Member, type NodeStatus, sizeText } from '@quorate/contract';
import { type Context, show, showChange } from '../context.js';
import { CommandError, exitCodes, messageOf } from '../errors.js';
import { table } from '../output/table.js';

/** A member with its status, or with the error if it does not answer. */
type Report = { readonly member: Member } & (
  | { readonly status: NodeStatus }
  | { readonly error: string }
);

/** Prints the status of each member, as reported by the member itself. */
export async function status(context: Context): Promise<void> {
  const reports = (await context.client.memberStatuses()).map((report): Report =>
    'error' in report ? { member: report.member, error: messageOf(report.error) } : report,
  );
  const header = ['NODE', 'ROLE', 'TERM', 'COMMITTED', 'APPLIED', 'KEYS', 'ADDRESS', 'QUOTA'];
  await show(context, reports, table(header, reports.map(row)));
  for (const text of new Set(reports.flatMap(adviceOn))) context.printError(`${text}\n`);
}

function adviceOn(report: Report): readonly string[] {
  if ('status' in report) return report.status.memberAdvice ?? [];
  return [
    `${report.member.id}: ${report.error} It may be down, or only out of reach from here. ` +
      'Behind a proxy or mapped ports, name a URL for each member in --url.',
  ];
}

function row(report: Report): readonly string[] {
  const { id, url } = report.member;
  if ('error' in report) return [id, 'no answer', '-', '-', '-', '-', url ?? '-', '-'];
  const { role, term, commitIndex, appliedIndex, keys } = report.status;
  return [
    id,
    role,
    ...[term, commitIndex, appliedIndex, keys].map(String),
    url ?? '-',
    quotaText(report.status),
  ];
}

function quotaText({ quota }: NodeStatus): string {
  if (typeof quota?.limitBytes !== 'number') return '-';
  return `${Math.round((100 * quota.usedBytes) / quota.limitBytes)}% of ${sizeText(quota.limitBytes)}`;
}

/** A linearizable read of any key succeeds only when a quorum confirms its leader. */
export async function health(context: Context): Promise<void> {
  try {
    await context.client.getEntry('health', { consistency: 'linearizable' });
  } catch (cause) {
    const message = `No quorum has answered. ${messageOf(cause)}`;
    throw new CommandError(exitCodes.failed, message, { cause });
  }
  await show(context, { healthy: true }, 'healthy: the cluster has a leader and a quorum');
}

export async function transfer(context: Context, to: string | undefined): Promise<void> {
  const answer = await context.client.transferLeadership(to);
  await showChange(context, answer, `the leader is ${answer.leader?.id ?? 'not known yet'}`);
}
