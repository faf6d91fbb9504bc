import type { Verdict } from '../src/history/cluster/verdict.js';
import type { ClusterView } from '../src/history/cluster/cluster-view.js';
import { say } from '../src/text/phrases.js';
import { verdictWords } from '../src/text/verdict.js';

/** The verdict of a view in English. */
export function verdictSaid({ verdict }: ClusterView): Omit<Verdict, 'headline' | 'reasons'> & {
  headline: string;
  reasons: string[];
} {
  return {
    ...verdict,
    headline: say(verdictWords.headlines, verdict.headline),
    reasons: verdict.reasons.map((reason) => say(verdictWords.reasons, reason)),
  };
}
