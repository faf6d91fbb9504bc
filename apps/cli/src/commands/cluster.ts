import { type Client, QuorateError } from '@quorate/client';
import {
  almostFullFrom,
  largestFolderText,
  quotaAdvice,
  shortMemberAdvice,
  sizeText,
  StateList,
  usedShare,
  type Member,
  type NodeStatus,
  type QuotaStatus,
  type TokenCheck,
} from '@quorate/contract';
import { show, showChange, type Context } from '../context.js';
import { CommandError, exitCodes, messageOf } from '../errors.js';
import { olderNodeExplainsWait } from '../legacy/index.js';
import { table } from '../output.js';

/** The status is complete without the largest folder, so it does not wait long for it. */
const folderTimeoutMs = 5000;

/** A member with its status, or with the error if it does not answer. */
type Report = { readonly member: Member } & (
  | { readonly status: NodeStatus }
  | { readonly error: string }
);

/** Prints the status of each member, as reported by the member itself. Fails if the node is in no cluster. */
export async function status(context: Context): Promise<void> {
  const reports = (await context.client.memberStatuses()).map((report): Report =>
    'error' in report ? { member: report.member, error: messageOf(report.error) } : report,
  );
  if (reports.length === 0) {
    throw new CommandError(exitCodes.failed, whyWaiting(await context.client.status()));
  }
  const header = ['NODE', 'ROLE', 'TERM', 'COMMITTED', 'APPLIED', 'KEYS', 'ADDRESS', 'QUOTA'];
  await show(context, reports, table(header, reports.map(row)));
  const statuses = reports.flatMap((report) => ('status' in report ? [report.status] : []));
  const advice = new Set([
    ...reports.flatMap(adviceOn),
    ...(await memoryAdvice(context.client, statuses)),
    ...tokenAdvice(statuses),
  ]);
  for (const text of advice) context.printError(`${text}\n`);
  if (statuses.every(({ leader }) => leader === null)) {
    context.printError(`${whyNoLeader(statuses, reports)}\n`);
  }
}

/** For a node without members. */
function whyWaiting(status: NodeStatus): string {
  const { id, unreadiness, awaited, installing } = status;
  const explainsWait =
    awaited === undefined ? olderNodeExplainsWait(status) : awaited !== null || installing !== null;
  if (unreadiness && explainsWait) return unreadiness;
  return `${id} belongs to no cluster yet. It waits for the others in its RAFT_INITIAL_MEMBERS. Without that list, add it at a node of its cluster: quorate members add ${id} HOST:PORT`;
}

function whyNoLeader(statuses: readonly NodeStatus[], reports: readonly Report[]): string {
  const silent = reports.filter((report) => 'error' in report).map(({ member }) => member.id);
  return [
    'No member that has answered knows a leader. A majority of the voters must run and reach each other.',
    ...(silent.length > 0 ? [`No answer from ${silent.join(', ')}.`] : []),
    ...statuses.flatMap(({ unreadiness }) => unreadiness ?? []),
  ].join(' ');
}

function adviceOn(report: Report): readonly string[] {
  if ('status' in report) {
    const { members, memberAdvice = [] } = report.status;
    return members.length === 0 ? [whyWaiting(report.status)] : memberAdvice;
  }
  return [
    `${report.member.id}: ${report.error} It may be down, or only out of reach from here. ` +
      'Behind a proxy or mapped ports, name a URL for each member in --url.',
  ];
}

/** As the member that has applied the most reports it. */
async function memoryAdvice(client: Client, statuses: readonly NodeStatus[]): Promise<string[]> {
  const [newest] = statuses.toSorted((one, other) => other.appliedIndex - one.appliedIndex);
  const quota = newest?.quota;
  if (!quota) return [];
  const { cause, shortMembers = [] } = quota;
  const isAlmostFull = usedShare(quota) >= almostFullFrom;
  return [
    ...(isAlmostFull ? [await storeWarning(client, quota)] : []),
    ...(isAlmostFull || cause?.kind === 'heap' ? [quotaAdvice(cause)] : []),
    ...shortMembers.map(shortMemberAdvice),
  ];
}

/** Names no folder if the token is limited or the node is too old. A local read needs no quorum. */
async function storeWarning(client: Client, quota: QuotaStatus): Promise<string> {
  const options = { limit: 1, consistency: 'local', timeoutMs: folderTimeoutMs } as const;
  const folder = (await client.usage('', options).catch(() => null))?.largestFolders[0];
  return [
    `The store uses ${sizeText(quota.usedBytes)} of ${sizeText(quota.limitBytes ?? 0)}.`,
    ...(folder ? [largestFolderText(folder)] : []),
    'A full store refuses writes that add data. Remove keys, or limit a prefix with `quorate limit set`.',
  ].join(' ');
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
    await context.client
      .getEntry('health', { consistency: 'linearizable' })
      .catch((error: unknown) => {
        if (!(error instanceof QuorateError) || error.code !== 'outside-limits') throw error;
        // Every limited token may read this list.
        return context.client.request({ path: '/states' }, StateList);
      });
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

type Checks = Pick<NodeStatus, 'id' | 'tokenChecks' | 'isTokensFileInvalid' | 'ignoredTokenLines'>;

/** Sentences on the members that cannot use their tokens file or a line of it, whose tokens differ, or that have none. */
export function tokenAdvice(statuses: readonly Checks[]): string[] {
  const advice = new Set<string>();
  for (const { id } of statuses.filter((status) => status.isTokensFileInvalid)) {
    advice.add(
      `${id} cannot use its tokens file and keeps its former tokens. A withdrawn token may still work, and its next start will fail. Correct the file: the log of ${id} has the reason.`,
    );
  }
  for (const { id, ignoredTokenLines: lines = [] } of statuses) {
    if (lines.length === 0) continue;
    const which =
      lines.length === 1 ? `line ${lines.join()} gives` : `lines ${lines.join(', ')} give`;
    advice.add(
      `In the tokens file of ${id}, ${which} no access. Correct the file: the log of ${id} has the reason.`,
    );
  }
  /** Pairs that a sentence has named, so that no pair is named twice. */
  const named = new Set<string>();
  // The member that differs from the most others is probably the one to correct.
  const byDifferences = statuses.toSorted(
    (a, b) => idsWith('different', b).length - idsWith('different', a).length,
  );
  for (const status of byDifferences) {
    const others = idsWith('different', status).filter((id) => !named.has(`${id} ${status.id}`));
    for (const id of others) named.add(`${status.id} ${id}`);
    if (others.length > 0) {
      advice.add(
        `${status.id} has other tokens than ${others.join(', ')}, so a withdrawn token may still work. Copy the right tokens file to all members.`,
      );
    }
    for (const id of idsWith('none', status)) {
      advice.add(
        `${id} has no tokens, so everybody who reaches it can change everything. Restart it with QUORATE_TOKENS_FILE.`,
      );
    }
  }
  return [...advice];
}

function idsWith(result: TokenCheck['tokens'], { tokenChecks = [] }: Checks): string[] {
  return tokenChecks.filter(({ tokens }) => tokens === result).map(({ id }) => id);
}
