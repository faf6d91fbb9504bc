import type { RaftStatus } from '@quorate/raft';

/**
 * How many more voters may fail, in the worst case, before the cluster accepts no writes. Counts this node if it is ready,
 * and the voters to which it is connected. Only a leader knows which of these have not caught up, and leaves them out.
 * Negative if they are too few now.
 */
export function toleratedFailures(
  status: Pick<RaftStatus, 'id' | 'configuration' | 'connections' | 'lagging' | 'rolledBack'>,
  isReady: boolean,
): number {
  const { members, outgoing } = status.configuration;
  const working = new Set(
    status.connections.filter(({ connected }) => connected).map(({ id }) => id),
  );
  if (isReady) working.add(status.id);
  for (const id of [...status.lagging, ...status.rolledBack]) working.delete(id);
  // During a change of several voters, the old ones need a majority too.
  const groups = outgoing === null ? [members] : [members, outgoing];
  const spare = groups.map((group) => {
    const voters = group.filter(({ role }) => role === 'voter');
    const majority = Math.floor(voters.length / 2) + 1;
    return voters.filter(({ id }) => working.has(id)).length - majority;
  });
  return Math.min(...spare);
}
