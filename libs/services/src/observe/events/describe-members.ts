import type { Configuration, Member } from '@quorate/raft';

/** For example `voters n1, n2; learner n3`. During joint consensus, the outgoing members follow. */
export function describeMembers({ members, outgoing }: Configuration): string {
  const list = listByRole(members);
  return outgoing === null ? list : `${list}, together with the outgoing ${listByRole(outgoing)}`;
}

function listByRole(members: readonly Pick<Member, 'id' | 'role'>[]): string {
  const groups = (['voter', 'learner'] as const).flatMap((role) => {
    const ids = members.filter((member) => member.role === role).map(({ id }) => id);
    return ids.length === 0 ? [] : [`${role}${ids.length === 1 ? '' : 's'} ${ids.join(', ')}`];
  });
  return groups.length === 0 ? 'no members' : groups.join('; ');
}
