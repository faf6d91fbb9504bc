import { data } from '../features/data/words.js';
import { explanations } from '../features/why/explanation-words.js';
import { inspections } from '../features/cluster/inspections/words.js';
import { members } from '../features/members/words.js';
import { metrics } from '../features/metrics/words.js';
import { nodes } from '../features/nodes/words.js';
import { timeline } from '../features/timeline/words.js';

/** English words that only the other pages and the inspector need: loaded with the first of them. */
export const enPages = {
  data,
  explanations,
  inspections,
  members,
  metrics,
  nodes,
  timeline,
};
