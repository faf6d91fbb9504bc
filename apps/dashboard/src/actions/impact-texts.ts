import { backend } from '../api/backend.js';
import type { Impact } from './what-if/impact.js';
import type { AfterWipe } from './what-if/if-wiped.js';
import type { Availability } from '../history/cluster/availability.js';
import { count, list, verb } from '../text/phrases.js';

/** The effect of an action on a node's process. */
export function impactText(impact: Impact): string {
  const { node, leads, votes, whatIf } = impact;
  const rest = votes
    ? remainingText(whatIf.after)
    : `${node} is not a voter: the quorum does not change.`;
  return leads ? `${node} leads; another must be elected. ${rest}` : rest;
}

/** The effect of losing a node's volume. */
export function wipeText(node: string, { outcome, holders, awaited }: AfterWipe): string {
  const deleted = `All data of ${node} is deleted.`;
  const keep = `${list(holders)} ${verb(holders, 'keeps its', 'keep their')} data`;
  // The playground has neither a recovery nor backups.
  const { isSimulated } = backend();
  const unlessBackup = isSimulated ? '' : ', unless you have a backup';
  switch (outcome) {
    case 'nothing':
      return `The volume of ${node} holds no data.`;
    case 'no-member':
      return `${deleted} ${node} is not a member, so the cluster loses nothing.`;
    case 'replaced':
      return `${deleted} It belongs to a replaced cluster, whose successor serves. Only writes that the successor lacks are lost. To keep them, move the volume aside instead.`;
    case 'refill':
      return `${deleted} At its next start it copies the data from the cluster.`;
    case 'refill-later':
      return `${deleted} ${keep}, so ${node} can copy it once they run and have a leader.`;
    case 'needs-joined':
      return `${deleted} The voters that this dashboard runs then have no majority with data, so the quorum returns only with ${list(awaited)}, which must be started by hand. Recover is not available for this cluster.`;
    case 'quorum-lost':
      return `${deleted} Only ${keep}, which is no majority of the voters: the quorum is lost permanently.${isSimulated ? '' : ' Only a recovery can restore it, and may lose writes.'}`;
    case 'data-lost':
      return `${node} has the last copy of the cluster's data. All keys are lost permanently${unlessBackup}.`;
    case 'may-be-last':
      return `${node} may have the last copy of the cluster's data: this page knows of no other. If so, all keys are lost permanently${unlessBackup}.`;
    case 'unknown':
      return `${deleted} ${keep}. The voters are unknown, so this page cannot tell whether the quorum is lost permanently. Start the nodes to find out.`;
  }
}

export function remainingText({ voters, working, quorum, tolerance }: Availability): string {
  const start = `${working.length} of ${count(voters.length, 'voter')} would be up, ${quorum} needed:`;
  if (tolerance < 0) return `${start} the quorum is lost, and nothing can be written.`;
  if (tolerance === 0) return `${start} writes continue; one more failure stops them.`;
  return `${start} writes continue.`;
}
