import { planRecovery, type RecoveryPlan, recoverVolume } from '@quorate/raft';
import { type NodeConfig, storesOf } from '@quorate/settings';
import type { Report } from './report.js';

/**
 * Turns this node into a new cluster of one node, after its cluster has lost its majority for good.
 * @param reason recorded in the volume. null: changes nothing and only reports what this node has
 * @param address peer address of the node in the new cluster. Default: the recorded address
 */
export async function recover(
  config: NodeConfig,
  reason: string | null,
  address?: string,
): Promise<Report> {
  const { id, volumeDir: dir } = config;
  const { snapshots } = storesOf(config);
  if (reason === null) {
    const plan = await planRecovery({ id, dir, snapshots });
    return { facts: { id, ...plan }, text: described(id, plan) };
  }
  const recovered = await recoverVolume({
    id,
    dir,
    snapshots,
    ...(address !== undefined && { address }),
    fallbackAddress: config.raft.address,
    reason,
  });
  const text =
    `${id} is now the only member of a new cluster, ${recovered.newClusterId}, at ${recovered.address}.\n` +
    `Start this node, and check its data. Only then empty the volumes of the other nodes and join them to it.\n` +
    `If ${id} reports a second cluster instead, the old cluster still works and has the latest data: leave its volumes alone, ` +
    `start ${id} with an empty volume and without RAFT_BOOTSTRAP, and run \`quorate members add ${id} ${recovered.address} --url URL\`.\n` +
    `An old node that returns with its data stops serving as soon as it reaches ${id}.\n`;
  return { facts: recovered, text };
}

function described(
  id: string,
  { clusterId, members, role, term, last, commitIndex }: RecoveryPlan,
) {
  const list = members.map((member) => `${member.id} (${member.role}, ${member.address})`);
  return [
    `${id} is ${role === null ? 'not a member' : `a ${role}`} of the cluster ${clusterId}. Its latest term is ${term}.`,
    `Its log ends at index ${last.index}, term ${last.term}. It is known to be committed up to index ${commitIndex}.`,
    `The members in its log: ${list.join(', ')}.`,
    '',
    // An offline command cannot know whether the other members still have a quorum.
    'Nothing was changed. First run `quorate health --url URL` for each other member that is running.',
    'If one is healthy, the cluster still has its majority: do not recover.',
    'Otherwise, compare the remaining nodes, and choose the one whose log ends in the highest',
    'term, and among these the one with the highest index. Entries after that index are lost, even if they',
    'were committed. Only if you cannot get the other nodes back, turn it into a new cluster.',
    'To do that, repeat this command with a reason:',
    '',
    "  --reason 'why the majority is lost'",
    '',
  ].join('\n');
}
