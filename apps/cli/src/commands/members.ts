import { type Member, MemberList, NodeStatus, type Written } from '@quorate/contract';
import { type Context, show, showChange } from '../context.js';
import { table } from '../output.js';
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
  const answer = await context.client.changeMembers([{ type: 'add', id, address, learner }]);
  const members = await membersAfter(context, answer);
  const role = members?.find((member) => member.id === id)?.role;
  const texts = {
    voter: `${id} is a voter`,
    learner: learner ? `added ${id} as a learner` : `added ${id}; it votes when it has caught up`,
  };
  await showMembers(context, answer, members, role ? texts[role] : `added ${id}`);
  if (!learner || role !== 'voter') return;
  context.printError(
    `quorate: warning: ${id} was already a voter, and --learner does not demote a voter. To demote it, run: quorate members demote ${id}\n`,
  );
}

export async function removeMember(context: Context, id: string): Promise<void> {
  const answer = await context.client.changeMembers([{ type: 'remove', id }]);
  await showMembers(context, answer, await membersAfter(context, answer), `removed ${id}`);
}

export async function promoteMember(context: Context, id: string): Promise<void> {
  const answer = await context.client.changeMembers([{ type: 'promote', id }]);
  await showMembers(context, answer, await membersAfter(context, answer), `${id} is a voter`);
}

export async function demoteMember(context: Context, id: string): Promise<void> {
  const answer = await context.client.changeMembers([{ type: 'demote', id }]);
  await showMembers(context, answer, await membersAfter(context, answer), `${id} is a learner`);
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

function showMembers(
  context: Context,
  answer: Written,
  members: readonly Member[] | undefined,
  summary: string,
): Promise<void> {
  const lines = (['voter', 'learner'] as const).flatMap((role) => {
    const ids = idsOf(members ?? [], role);
    return ids.length > 0 ? `${role}s: ${ids.join(', ')}` : [];
  });
  return showChange(context, { ...answer, members }, [summary, ...lines].join('\n'));
}
