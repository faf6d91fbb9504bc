import type { ClusterView } from '../../../history/cluster/cluster-view.js';
import type { History } from '../../../history/history.js';
import type { Explanation } from './answer.js';
import { whyBehind } from './behind.js';
import { whyChanged } from './change.js';
import { Evidence } from './evidence.js';
import { explainVerdict } from './verdict.js';
import { whyPending } from './pending.js';
import type { Question } from '../question.js';
import { whyRefused } from './refused.js';

/** The answers to a question at the time of a view, best first. */
export function explainWhy(
  question: Question,
  history: History,
  view: ClusterView,
): readonly Explanation[] {
  const evidence = new Evidence(history, view);
  switch (question.kind) {
    case 'no-leader':
    case 'at-risk':
      return explainVerdict(evidence);
    case 'change':
      return whyChanged(evidence);
    case 'behind':
      return whyBehind(evidence, question.node);
    case 'pending':
      return whyPending(evidence, question.index);
    case 'refused':
      return whyRefused(evidence, question.code, question.node);
  }
}
