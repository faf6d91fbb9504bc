import type { Reason, Share } from '../../history/cluster/reasons.js';
import type { Headline, Health, Risk } from '../../history/cluster/verdict.js';
import type { Liveness } from '../../history/cluster/observation.js';
import { count, list, say, type Sentences } from '../phrases.js';

const liveness: Record<Liveness, string> = {
  live: 'is up',
  silent: 'is connected but does not report',
  paused: 'is paused',
  stopping: 'is stopping',
  dead: 'is down',
  starting: 'is starting',
  unreachable: 'cannot be reached',
};

const health: Record<Health, string> = {
  healthy: 'Healthy',
  'at-risk': 'At risk',
  'no-leader': 'No leader',
  'quorum-lost': 'Quorum lost',
  disconnected: 'Disconnected',
  empty: 'Empty',
  connecting: 'Connecting',
};

const reasons: Sentences<Reason> = {
  away: ({ node, liveness: how, how: why }) =>
    `${node} ${liveness[how]}${why === null ? '' : ` (${why})`}.`,
  unheard: ({ node }) => `${node} has never reported to this page.`,
  emptied: ({ node }) => `${node} has an empty volume: join it again.`,
  disk: ({ node }) => `${node} cannot write to its disk.`,
  'not-following': ({ node, leader }) => `${node} does not follow ${leader}.`,
  'waiting-for-list': () => 'Waiting for the supervisor to list the nodes.',
  'waiting-for': ({ nodes }) => `Waiting for ${list(nodes)} to answer.`,
  old: () => 'The page shows the last known state and reconnects automatically.',
  'start-cluster': () => 'If the cluster was stopped, start it with: npm start',
  'add-node': () => 'Add a node to begin.',
  bootstrap: () =>
    'No node belongs to a cluster. Make one the first member, then join the others to it.',
  'start-node': () => 'No node is up. Start one.',
  'voters-needed': ({ missing }) =>
    `Nothing can be written until ${missing === 1 ? 'one more voter is' : `${missing} more voters are`} back.`,
  agreement: ({ leader, term, ...share }) =>
    `${leader} leads term ${term}; ${some(share)} ${share.some === 1 ? 'agrees' : 'agree'}, ${share.quorum} needed.`,
  'enough-to-elect': (share) => `${some(share)} up, ${share.quorum} needed to elect.`,
  campaign: ({ node, term, pre }) =>
    pre
      ? `${node} asks whether it could win an election.`
      : `${node} asks for votes in term ${term}.`,
  behind: ({ node, entries }) => `${node} is ${count(entries, 'entry', 'entries')} behind.`,
  learner: ({ node }) => `${node} is a learner: it becomes a voter once caught up.`,
  'works-unheard': ({ node, connected }) =>
    connected
      ? `${node} works, but its reports to this page are late.`
      : `${node} works, but does not accept connections from this page. Start it with QUORATE_ALLOWED_ORIGINS set to the address of this page.`,
  newcomer: ({ node }) => `${node} is not a member yet.`,
  'too-few-voters': ({ voters }) =>
    voters === 1
      ? 'There is only one voter. Add two nodes to tolerate the failure of one.'
      : 'With two voters, the failure of either stops all writes. Add a third.',
};

const risks: Sentences<Risk> = {
  away: reasons.away,
  unheard: reasons.unheard,
  emptied: ({ node }) => `${node} has an empty volume`,
  disk: reasons.disk,
  'not-following': reasons['not-following'],
  lagging: ({ node }) => `${node} is behind the leader`,
  'few-voters': ({ voters }) => `only ${count(voters, 'voter')}`,
};

const headlines: Sentences<Headline> = {
  connecting: () => 'Connecting…',
  starting: () => 'The nodes are starting…',
  disconnected: () => 'Disconnected: neither the supervisor nor any node answers.',
  'no-nodes': () => 'No nodes.',
  'no-cluster': () => 'No cluster yet.',
  'quorum-lost': (share) => `Quorum lost: ${some(share)} up, ${share.quorum} needed.`,
  contested: ({ claimant }) =>
    `No leader confirmed: ${claimant} claims to lead, but no quorum has reported it yet.`,
  'no-leader': ({ because, electing }) => {
    const why = because === null ? '' : ` because ${say(reasons, because).replace(/\.$/, '')}`;
    return `No leader${why}: ${electing ? 'an election is in progress' : 'an election is due'}.`;
  },
  healthy: () => 'Healthy.',
  'at-risk': ({ because }) => `At risk: ${say(risks, because).replace(/\.$/, '')}.`,
};

const some = (share: Share) => `${share.some} of ${count(share.voters, 'voter')}`;

/** What the cluster can do, and why. */
export const verdict = {
  health,
  headlines,
  reasons,
  term: 'Term',
  leader: 'Leader',
  none: 'none',
  canLose: 'Tolerates',
  voters: (tolerance: number) => (tolerance > 0 ? count(tolerance, 'failure') : 'no failures'),
  remedies: 'Suggested actions',
};
