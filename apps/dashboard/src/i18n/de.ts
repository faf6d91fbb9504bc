import { impact } from '../actions/impact-words.de.js';
import { actions } from '../actions/words.de.js';
import { shell } from '../app/words.de.js';
import { faults } from '../features/faults/words.de.js';
import { data } from '../features/data/words.de.js';
import { write } from '../features/data/write-words.de.js';
import { events } from '../features/events/words.de.js';
import { machines } from '../features/machines/words.de.js';
import { members } from '../features/members/words.de.js';
import { metrics } from '../features/metrics/words.de.js';
import { nodes } from '../features/nodes/words.de.js';
import { time } from '../features/playback/words.de.js';
import { clusterPage } from '../features/cluster/words.de.js';
import { inspections } from '../features/cluster/inspections/words.de.js';
import { timeline } from '../features/timeline/words.de.js';
import { explanations } from '../features/why/explanation-words.de.js';
import { why } from '../features/why/words.de.js';
import type { Catalogue } from './catalogue.js';
import { cluster } from './de/cluster.js';
import { failure } from './de/failure.js';
import { verdict } from './de/verdict.js';

/**
 * The German words. Each `words.de.ts` is beside its English file and has its type, so `npm run typecheck` reports a
 * text that is missing.
 *
 * Raft's own words stay as they are in English: Leader, Follower, Learner, Voter, Term, Quorum, Log, Commit,
 * Snapshot, Heartbeat, Pre-Vote.
 */
export const de: Catalogue = {
  actions,
  faults,
  cluster,
  data,
  events,
  explanations,
  failure,
  impact,
  machines,
  inspections,
  members,
  metrics,
  nodes,
  shell,
  clusterPage,
  time,
  timeline,
  verdict,
  why,
  write,
};
