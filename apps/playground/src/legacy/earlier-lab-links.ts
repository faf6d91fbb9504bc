import { matchIndex } from '../lab/exercises/logs.js';
import type { Work } from '../links/lab-link.js';

/** Until 0.7, the last exercise had no matchIndex. The solution keeps such a link's verdict about its own code. */
export function withMatchIndex(link: Work): Work {
  const code = `// The link lacks this function, so this is the lab’s solution.\n${matchIndex.answer}`;
  return { ...link, codes: { matchIndex: code, ...link.codes } };
}
