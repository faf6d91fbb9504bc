import { integer } from '../../text/notation.js';
import type { Sentences } from '../../text/phrases.js';
import type { Question } from './question.js';

const questions: Sentences<Question> = {
  'no-leader': () => 'Why is there no leader?',
  'at-risk': () => 'How safe is the cluster, and why?',
  change: () => 'Why did leadership change?',
  behind: ({ node }) => `Why is ${node} behind?`,
  pending: ({ index }) =>
    index === null ? 'Why is a write pending?' : `Why is entry ${integer(index)} pending?`,
  refused: ({ node }) =>
    node === null
      ? 'Why was the change of the membership refused?'
      : `Why was the change of ${node} refused?`,
};

/** Links to the explanations. */
export const whyWords = {
  questions,
};
