import type { Announcement } from '../history/cluster/announcements.js';
import type { NodeState } from '../history/cluster/node-state.js';
import type { Liveness } from '../history/cluster/observation.js';
import { duration } from './notation.js';
import { count, say, type Sentences } from './phrases.js';
import { verdictWords } from './verdict.js';

const states: Record<NodeState['word'], string> = {
  leader: 'Leader',
  candidate: 'Candidate',
  'pre-candidate': 'Pre-candidate',
  follower: 'Follower',
  learner: 'Learner',
  blank: 'Blank',
  outsider: 'Not a member',
  dead: 'Down',
  paused: 'Paused',
  starting: 'Starting',
  silent: 'Silent',
  stopping: 'Stopping',
  unreachable: 'Unreachable',
  unknown: 'Unknown',
};

const liveness: Record<Liveness, string> = {
  live: 'up',
  silent: 'silent',
  paused: 'paused',
  stopping: 'stopping',
  dead: 'down',
  starting: 'starting',
  unreachable: 'unreachable',
};

const announcements: Sentences<Announcement> = {
  liveness: ({ node, liveness, how }) =>
    say(verdictWords.reasons, { kind: 'away', node, liveness, how }),
  leader: ({ leader, term }) => `${leader} leads term ${term}.`,
  verdict: ({ headline }) => say(verdictWords.headlines, headline),
  faults: ({ count: number }) =>
    number === 0 ? 'All faults are healed.' : `${count(number, 'fault')} in force.`,
};

/** `now`, `12 s ago` */
function ago(ms: number): string {
  return ms < 1_000 ? 'now' : `${duration(ms)} ago`;
}

/** Words for nodes and the cluster that several pages use. */
export const clusterWords = {
  states,
  liveness,
  membership: { voter: 'voter', learner: 'learner' },
  announcements,
  ago,
};
