import { commentary } from '../features/stage/commentary-words.js';
import { chaos } from '../features/chaos/words.js';
import { data } from '../features/data/words.js';
import { explanations } from '../features/why/explanation-words.js';
import { members } from '../features/members/words.js';
import { metrics } from '../features/metrics/words.js';
import { nodes } from '../features/nodes/words.js';
import { stage } from '../features/stage/words.js';
import { timeline } from '../features/timeline/words.js';

/** English words that only the other pages and the inspector need: loaded with the first of them. */
export const enPages = {
  chaos,
  commentary,
  data,
  explanations,
  members,
  metrics,
  nodes,
  stage,
  timeline,
};
