import type { Announcement } from '../history/cluster/announcements.js';
import type { NodeState } from '../history/cluster/node-state.js';
import type { Liveness } from '../history/cluster/observation.js';
import { count, say, type Sentences } from './phrases.js';
import { headlineText, reasonText } from './verdict.js';
import { visible } from './visible.js';

export const stateNames: Record<NodeState['word'], string> = {
  leader: 'Leader',
  candidate: 'Candidate',
  'pre-candidate': 'Pre-candidate',
  follower: 'Follower',
  learner: 'Learner',
  blank: 'Not joined',
  removed: 'Removed',
  outsider: 'Not a member',
  dead: 'Down',
  paused: 'Paused',
  starting: 'Starting',
  silent: 'Silent',
  stopping: 'Stopping',
  unreachable: 'Unreachable',
  unknown: 'Unknown',
};

export const livenessNames: Record<Liveness, string> = {
  live: 'up',
  silent: 'silent',
  paused: 'paused',
  stopping: 'stopping',
  dead: 'down',
  starting: 'starting',
  unreachable: 'unreachable',
};

const announcements: Sentences<Announcement> = {
  liveness: ({ node, liveness, how }) => reasonText({ kind: 'away', node, liveness, how }),
  leader: ({ leader, term }) => `${leader} leads term ${term}.`,
  verdict: ({ headline }) => headlineText(headline),
  faults: ({ count: number }) =>
    number === 0 ? 'All faults are healed.' : `${count(number, 'active fault')}.`,
};

export const announcementText = (announcement: Announcement): string =>
  say(announcements, announcement);

/** The subject of a sentence about room: a limited prefix, or else the whole store. */
export const placeName = (prefix = ''): string =>
  prefix === '' ? 'The store' : `The prefix “${visible(prefix)}”`;
