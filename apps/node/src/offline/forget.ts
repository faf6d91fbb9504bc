import { forgetCluster } from '@quorate/raft';
import type { NodeConfig } from '@quorate/settings';
import type { Report } from './report.js';

/** Lets this node serve again after the cluster that has claimed it is gone or has stopped. */
export async function forget(
  { id, volumeDir: dir }: NodeConfig,
  clusterId: string,
): Promise<Report> {
  const claimedBy = await forgetCluster({ id, dir, clusterId });
  const next =
    claimedBy.length === 0
      ? 'Start this node.'
      : `It does not serve yet, because these clusters also claim it: ${claimedBy.join(', ')}.`;
  return {
    facts: { id, forgotten: clusterId, claimedBy },
    text: `${id} has forgotten the cluster ${clusterId}. ${next}\n`,
  };
}
