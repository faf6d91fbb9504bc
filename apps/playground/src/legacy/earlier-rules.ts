import type { RaftCore, RaftState } from '@quorate/raft/internals';
import { ignoreSlowVotes } from '@quorate/raft-sim/parts';
import type { Moment } from '../protocol.js';
import { withEarlierRepairs } from './earlier-repairs.js';

/** Gives a core the rules of the release in whose link the run began. */
export function withRulesOf(moment: Moment, core: RaftCore): RaftCore {
  if (moment.hasEarlierElections) ignoreSlowVotes(core['state'] as RaftState);
  return moment.hasEarlierRepairs ? withEarlierRepairs(core) : core;
}
