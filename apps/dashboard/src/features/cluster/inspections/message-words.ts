import type { TracedMessage } from '@quorate/contract';
import { outcomeAt, type Flight } from '../../../history/flights/flight.js';
import { isPositive, kindOf } from '../../../history/flights/message-kind.js';
import type { Catalogue } from '../../../i18n/catalogue.js';

/** As `RequestVote refused`. */
export function messageInWords(message: TracedMessage, words: Catalogue['clusterPage']): string {
  return words.messageName(kindOf(message), message.type, isPositive(message));
}

/** What has become of a message up to a time. */
export function outcomeInWords(flight: Flight, t: number, words: Catalogue['inspections']): string {
  const outcome = outcomeAt(flight, t);
  return outcome === 'lost' && flight.loss
    ? words.message.lost(flight.loss.side, flight.loss.reason)
    : words.outcomes[outcome];
}
