import { actions } from '../actions/words.js';
import { faults } from '../features/faults/words.js';
import { cluster } from './en/cluster.js';
import { clusterPage } from '../features/cluster/words.js';
import { events } from '../features/events/words.js';
import { failure } from './en/failure.js';
import { impact } from '../actions/impact-words.js';
import { machines } from '../features/machines/words.js';
import { shell } from '../app/words.js';
import { time } from '../features/playback/words.js';
import { verdict } from './en/verdict.js';
import { why } from '../features/why/words.js';
import { write } from '../features/data/write-words.js';

/** English words of the frame, the actions and the Cluster page. */
export const en = {
  actions,
  faults,
  cluster,
  clusterPage,
  events,
  failure,
  impact,
  machines,
  shell,
  time,
  verdict,
  why,
  write,
};
