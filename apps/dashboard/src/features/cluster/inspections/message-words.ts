import type { TracedMessage } from '@quorate/contract';
import { fateAt, type Flight } from '../../../history/flights/flight.js';
import { isPositive, kindOf } from '../../../history/flights/message-kind.js';
import type { Catalogue } from '../../../i18n/catalogue.js';

type Words = Catalogue['clusterPage'];

/** As `Vote refused`. */
export function messageInWords(message: TracedMessage, words: Words): string {
  return words.messageName(kindOf(message), message.type, isPositive(message));
}

/** What has become of a message up to a time. */
export function fateInWords(flight: Flight, t: number, words: Words): string {
  const fate = fateAt(flight, t);
  return fate === 'lost' && flight.loss
    ? words.message.lost(flight.loss.side, flight.loss.reason)
    : words.fates[fate];
}
