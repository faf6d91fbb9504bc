import {
  type Member,
  MemberList,
  NodeStatus,
  replacementWarnings,
  type Written,
} from '@quorate/contract';
import { type Context, show, showChange } from '../context.js';
import { table } from '../output.js';
import { warningRead } from './full-prefixes.js';
import { memoryAdvice } from './memory-advice.js';
import { idsOf, newestStatus, removalNotice } from './quorum.js';

export async function listMembers(context: Context): Promise<void> {
  const { client } = context;
  // Unlike `client.status()`, this request prefers the leader.
  const own = await client.request({ path: '/status' }, NodeStatus);
  // A node without a leader may have missed membership changes.
  const reports =
    own.leader === null || own.removed ? await client.memberStatuses().catch(() => []) : [];
  const newest = newestStatus(reports) ?? own;
  const rows = newest.members.map(({ id, role, address, url }) => [id, role, address, url ?? '-']);
  const header = ['NODE', 'ROLE', 'RAFT ADDRESS', 'HTTP ADDRESS'];
  await show(context, MemberList.parse(newest), table(header, rows));
  if (rows.length === 0) return;
  for (const text of removalNotice(own, newest)) context.printError(`${text}\n`);
  if (newest.leader !== null) return;
  context.printError(`${newest.id} knows no leader, so this list may be outdated.\n`);
}

export async function addMember(
  context: Context,
  id: string,
  address: string,
  { learner = false }: { learner?: boolean },
): Promise<void> {
  const { client } = context;
  const before = await statusForWarnings(context);
  const answer = await client.changeMembers([{ type: 'add', id, address, learner }]);
  const members = await membersAfter(context, answer);
  const added = members?.filter((member) => member.id === id) ?? [];
  const role = added[0]?.role;
  const texts = {
    voter: `${id} is a voter`,
    learner: learner ? `added ${id} as a learner` : `added ${id}; it votes when it has caught up`,
  };
  const futureVoters = role === 'learner' && !learner ? 1 : 0;
  await showMembers(context, answer, members, role ? texts[role] : `added ${id}`, futureVoters);
  const after = await statusForWarnings(context);
  const warnings = [
    ...replacementWarnings(before?.members ?? [], added),
    // The smallest quota of all members applies, even that of a learner.
    ...(after ? await memoryAdvice(client, [after]) : []),
  ];
  for (const text of warnings) context.printError(`quorate: warning: ${text}\n`);
  if (!learner || role !== 'voter') return;
  context.printError(
    `quorate: warning: ${id} was already a voter, and --learner does not demote a voter. To demote it, run: quorate members demote ${id}\n`,
  );
}

export async function removeMember(context: Context, id: string): Promise<void> {
  await warnIfLeader(context, id);
  const answer = await context.client.changeMembers([{ type: 'remove', id }]);
  await showMembers(context, answer, await membersAfter(context, answer), `removed ${id}`);
}

export async function promoteMember(context: Context, id: string): Promise<void> {
  const answer = await context.client.changeMembers([{ type: 'promote', id }]);
  await showMembers(context, answer, await membersAfter(context, answer), `${id} is a voter`);
}

export async function demoteMember(context: Context, id: string): Promise<void> {
  await warnIfLeader(context, id);
  const answer = await context.client.changeMembers([{ type: 'demote', id }]);
  await showMembers(context, answer, await membersAfter(context, answer), `${id} is a learner`);
}

/** A leader checks that the other voters reach it. No status proves that they reach each other, which its successor needs. */
async function warnIfLeader(context: Context, id: string): Promise<void> {
  const status = await statusForWarnings(context);
  if (status?.leader?.id !== id || idsOf(status.members, 'voter').length < 3) return;
  context.printError(
    `quorate: warning: ${id} is the leader. If the other voters cannot reach each other, the cluster loses its quorum until they can. To avoid this risk, run \`quorate transfer\` before you remove or demote a leader.\n`,
  );
}

/** Prefers the leader. null on failure, because the command is complete without its warnings. */
function statusForWarnings({ client }: Context): Promise<NodeStatus | null> {
  const { timeoutMs } = warningRead(client);
  return client.request({ path: '/status' }, NodeStatus, { timeoutMs }).catch(() => null);
}

/** undefined if the read fails or reaches a lagging node. Never rejects, because the change has been applied. */
async function membersAfter(context: Context, { index }: Written): Promise<Member[] | undefined> {
  const list = await context.client.members().catch(() => null);
  if (list !== null && list.configurationIndex >= index) return list.members;
  context.printError(
    'quorate: warning: The change has been applied, but the resulting members could not be read. Check them with `quorate members`.\n',
  );
  return undefined;
}

/** @param futureVoters the number of learners that will be promoted automatically */
function showMembers(
  context: Context,
  answer: Written,
  members: readonly Member[] | undefined,
  summary: string,
  futureVoters = 0,
): Promise<void> {
  const lines = (['voter', 'learner'] as const).flatMap((role) => {
    const ids = idsOf(members ?? [], role);
    return ids.length > 0 ? `${role}s: ${ids.join(', ')}` : [];
  });
  if (members && idsOf(members, 'voter').length + futureVoters < 3) {
    lines.push('With fewer than three voters, the cluster tolerates no failure.');
  }
  return showChange(context, { ...answer, members }, [summary, ...lines].join('\n'));
}
