// Advice on settings that are correct only for a while, or that do not match the cluster.
import type { FailedEntry, InitialMember, RaftStatus } from '@quorate/raft';

const copyAndRestart = 'copy each node.env, and restart the nodes one at a time';

/**
 * What to do about each node that is only in `RAFT_INITIAL_MEMBERS`, or only in the cluster. The variable founds a cluster,
 * and never changes its members: a mistake in it could otherwise cost the quorum.
 */
export function memberAdvice(
  listed: readonly InitialMember[],
  { id: own, configuration: { members } }: Pick<RaftStatus, 'id' | 'configuration'>,
): string[] {
  if (listed.length === 0) return [];
  if (members.length === 0) {
    if (listed.some(({ id }) => id === own)) return [];
    const ids = listed.map(({ id }) => id).join(', ');
    return [
      `RAFT_NODE_ID is ${own}, but RAFT_INITIAL_MEMBERS has only ${ids}. So this node waits until it is added with \`quorate members add\`. If it should bootstrap the cluster with them, correct its id or the list.`,
    ];
  }
  const missing = listed.filter(({ id }) => !members.some((member) => member.id === id));
  const unlisted = members.filter(({ id }) => !listed.some((member) => member.id === id));
  return [
    ...missing.map(
      ({ id, address }) =>
        `RAFT_INITIAL_MEMBERS has ${id}, which is not a member. If it has left, take it out of the variable. With quorate init, use --retire ${id}, ${copyAndRestart}. If it should join, start it and run: quorate members add ${id} ${address}`,
    ),
    ...unlisted.map(
      ({ id }) =>
        `RAFT_INITIAL_MEMBERS lacks the member ${id}. Put it into the variable. With quorate init, use --add if its folder lacks ${id}, ${copyAndRestart}. Only if it should leave, run: quorate members remove ${id}`,
    ),
  ];
}

/** No member can see what another has applied, so the setting itself gets the warning. */
export function skipAdvice(id: string, skipped: readonly FailedEntry[] = []): string[] {
  if (skipped.length === 0) return [];
  const entries = skipped.map(({ index, term }) => `${index}/${term}`).join();
  return [
    `${id} has RAFT_SKIP_COMMANDS=${entries}, or the option skipCommands. If all members skip these commands, remove the setting after each has taken a snapshot. ` +
      `If another member has applied them, the data of ${id} differs from the cluster's: restart ${id} without the setting, and with an empty volume.`,
  ];
}

export function holdWarning(feature: string): string {
  return `RAFT_HOLD_FEATURES holds back ${feature}: calls that need this feature fail, and options that need it have no effect. Remove the setting from all members when you no longer need to downgrade.`;
}
