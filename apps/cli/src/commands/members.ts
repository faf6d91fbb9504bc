import { type Context, show, showChange } from '../context.js';
import { table } from '../output.js';

export async function listMembers(context: Context): Promise<void> {
  const answer = await context.client.members();
  const rows = answer.members.map(({ id, role, address, url }) => [id, role, address, url ?? '-']);
  await show(context, answer, table(['NODE', 'ROLE', 'RAFT ADDRESS', 'HTTP ADDRESS'], rows));
}

export async function addMember(
  context: Context,
  id: string,
  address: string,
  { learner = false }: { learner?: boolean },
): Promise<void> {
  const answer = await context.client.changeMembers([{ type: 'add', id, address, learner }]);
  const text = learner ? `added ${id} as a learner` : `added ${id}; it votes when it has caught up`;
  await showChange(context, answer, text);
}

export async function removeMember(context: Context, id: string): Promise<void> {
  const answer = await context.client.changeMembers([{ type: 'remove', id }]);
  await showChange(context, answer, `removed ${id}`);
}

export async function promoteMember(context: Context, id: string): Promise<void> {
  const answer = await context.client.changeMembers([{ type: 'promote', id }]);
  await showChange(context, answer, `${id} is a voter`);
}
