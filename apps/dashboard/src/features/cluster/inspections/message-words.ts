import type { TracedMessage } from '@quorate/contract';
import { outcomeAt, type Flight } from '../../../history/flights/flight.js';
import { isPositive, kindOf } from '../../../history/flights/message-kind.js';
import { clusterPageWords } from '../words.js';
import { inspectionWords } from './words.js';

/** As `RequestVote refused`. */
export function messageInWords(message: TracedMessage): string {
  return clusterPageWords.messageName(kindOf(message), message.type, isPositive(message));
}

/** What has become of a message up to a time. */
export function outcomeInWords(flight: Flight, t: number): string {
  const outcome = outcomeAt(flight, t);
  return outcome === 'lost' && flight.loss
    ? inspectionWords.message.lost(flight.loss.side, flight.loss.reason)
    : inspectionWords.outcomes[outcome];
}
