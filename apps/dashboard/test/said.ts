import type { Verdict } from '../src/history/cluster/verdict.js';
import type { ClusterView } from '../src/history/cluster/cluster-view.js';
import { headlineText, reasonText } from '../src/text/verdict.js';

/** The verdict of a view in English. */
export function verdictSaid({ verdict }: ClusterView): Omit<Verdict, 'headline' | 'reasons'> & {
  headline: string;
  reasons: string[];
} {
  return {
    ...verdict,
    headline: headlineText(verdict.headline),
    reasons: verdict.reasons.map(reasonText),
  };
}
