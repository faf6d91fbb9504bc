import type { Impact } from './what-if/impact.js';
import type { Availability } from '../history/cluster/availability.js';
import { count } from '../text/phrases.js';

/** The effect of an action on a node's process. */
export function impactText(impact: Impact): string {
  const { act, node, leads, votes, whatIf } = impact;
  const parts = leads && act !== 'wipe' ? [`${node} leads; another must be elected.`] : [];
  if (act === 'wipe') {
    parts.push(
      `All data of ${node} on this machine is deleted. At its next start it copies the data from the cluster.`,
    );
  }
  if (votes) parts.push(remainingText(whatIf.after));
  else if (act !== 'wipe') parts.push(`${node} is not a voter: the quorum does not change.`);
  return parts.join(' ');
}

export function remainingText({ voters, working, quorum, tolerance }: Availability): string {
  const start = `${working.length} of ${count(voters.length, 'voter')} would be up, ${quorum} needed:`;
  if (tolerance < 0) return `${start} the quorum is lost, and nothing can be written.`;
  if (tolerance === 0) return `${start} writes continue; one more failure stops them.`;
  return `${start} writes continue.`;
}
