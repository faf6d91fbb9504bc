import type { Proof } from './logic/answer.js';
import { duration, integer } from '../../text/notation.js';
import type { Sentences } from '../../text/phrases.js';
import { effectInWords, waysInWords } from '../../text/faults-in-words.js';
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
export const explanationWords = {
  causes,
  proofs,
};
