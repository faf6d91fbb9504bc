import { sizeText } from '@quorate/contract';
import type { Figure } from '../logic/figure.js';
import { duration, integer, latency } from '../../../text/notation.js';
import { nodeWords } from '../words.js';

/** Formats a value for the page. */
export function figureInWords(figure: Figure | null): string {
  switch (figure?.kind) {
    case undefined:
      return '–';
    case 'name':
      return figure.value;
    case 'digest':
      return `${figure.value.slice(0, 8)}…`;
    case 'identifier':
      return String(figure.value);
    case 'number':
      return integer(figure.value);
    case 'duration':
      return duration(figure.value);
    case 'latency':
      return latency(figure.value);
    case 'bytes':
      return sizeText(figure.value);
    case 'share':
      return `${Math.round(figure.value * 100)} %`;
    case 'state':
      return nodeWords.states[figure.value];
    case 'truth':
      return figure.value ? 'yes' : 'no';
  }
}
