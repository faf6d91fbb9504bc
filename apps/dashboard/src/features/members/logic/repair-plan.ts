import { Member } from '@quorate/contract';
import { z } from 'zod';
import type { ClusterView } from '../../../history/cluster/cluster-view.js';

/** A manual repair. Its steps stop the nodes from which they were derived, so it never changes. */
export const RepairPlan = z.object({
  warning: z.string(),
  steps: z.array(z.object({ text: z.string(), commands: z.array(z.string()).optional() })),
  /** The members before the repair. */
  members: z.array(Member).readonly(),
  /** The members that get an empty volume. */
  emptied: z.array(z.string()),
  /**
   * For a recovery: the cluster that has lost its quorum, and the members whose logs were compared.
   */
  lost: z.object({ clusterId: z.string().nullable(), compared: z.array(z.string()) }).optional(),
});
export type RepairPlan = z.infer<typeof RepairPlan>;

/** Whether all members are back in their roles, or the lost quorum has returned by itself. */
export function hasEnded(plan: RepairPlan, { configuration, leadership }: ClusterView): boolean {
  const isBack = ({ id, role, incarnation }: Member) => {
    const now = configuration.members.find((member) => member.id === id);
    return now?.role === role && !(plan.emptied.includes(id) && now.incarnation === incarnation);
  };
  const hasReturned = configuration.clusterId === plan.lost?.clusterId;
  return leadership.confirmed && (hasReturned || plan.members.every(isBack));
}

/** The members that have returned with their data, which may be newer than the recovery assumes. */
export function returnedMembers(
  { lost }: RepairPlan,
  { nodes, configuration }: ClusterView,
): string[] {
  if (configuration.clusterId !== lost?.clusterId) return [];
  return nodes
    .filter(
      ({ liveness, membership }) =>
        liveness === 'live' && ['voter', 'learner'].includes(membership),
    )
    .map(({ id }) => id)
    .filter((id) => !lost.compared.includes(id));
}
