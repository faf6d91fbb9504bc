import type { Proof } from './logic/answer.js';
import { duration, integer } from '../../i18n/notation.js';
import type { Sentences } from '../../i18n/phrases.js';
import { effectInWords, waysInWords } from '../../i18n/en/faults-in-words.js';
import { causes } from './causes-words.js';

const proofs: Sentences<Proof> = {
  event: ({ text }) => text,
  process: ({ what, how }) => `process ${what}${how === null ? '' : ` (${how})`}`,
  link: ({ link, problem }) => `no connection to this page (${problem ?? link})`,
  fault: ({ fault: { effect, owner, ways } }) =>
    `injected fault${owner === null ? '' : ` by ${owner}`}: ${waysInWords(ways)} ${effectInWords(effect)}`,
  progress: ({ progress }) =>
    `${progress.id}: match ${integer(progress.match)}, next ${integer(progress.next)}, ${progress.state}` +
    (progress.lastContactMs === null
      ? ''
      : `, last contact ${duration(progress.lastContactMs)} ago`),
};

/** The panel that answers the questions. */
export const explanations = {
  causes,
  proofs,
  unknown: 'No explanation was found in the history of this page.',
  noExplanation: (subject: string) => `There is no explanation for “${subject}”.`,
  evidence: 'Evidence',
  more: (number: number) => `${number} more`,
  remedies: 'Suggested actions',
  seen: (time: string) => `As of ${time}`,
};
