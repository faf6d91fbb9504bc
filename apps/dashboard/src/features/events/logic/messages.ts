import type { Flight } from '../../../history/flights/flight.js';
import type { History } from '../../../history/history.js';
import type { FeedLine } from './fold.js';

/** A message that was sent, has arrived or was lost at `t`. */
export interface MessageStep {
  readonly t: number;
  readonly what: 'sent' | 'received' | 'lost';
  readonly flight: Flight;
}

/** Messages are looked for within this time, ms. */
const nearMs = 1_000;

/** The last thing that happened to a message. An arrival counts more than the answer that is sent at the same time. */
export function lastMessageStep({ flights }: History, until: number): MessageStep | undefined {
  const recent = flights.all.between(until - flights.longestMs - nearMs, until);
  return [
    ...recent.map((flight): MessageStep => ({ t: flight.t, what: 'sent', flight })),
    ...recent.map((flight): MessageStep => {
      const { loss, receivedAt } = flight;
      return { t: loss?.at ?? receivedAt ?? Infinity, what: loss ? 'lost' : 'received', flight };
    }),
  ]
    .filter(({ t }) => t <= until)
    .sort((one, other) => one.t - other.t)
    .at(-1);
}

/** The parameter of the address that opens the entry or the message that a line is about; null if there is none. */
export function inspectionOf(
  history: History,
  { t, content, counts }: FeedLine,
): Record<string, string> | null {
  const [node] = counts.keys();
  if (node === undefined || content.kind === 'truncated') return null;
  if ('to' in content) return { entry: `${node}:${content.to}` };
  if (content.kind !== 'timeout' && content.kind !== 'campaign' && content.kind !== 'vote') {
    return null;
  }
  const flight = history.flights.all
    .between(t - 1, t + nearMs)
    .find(({ from, to, kind, message }) => {
      if (from !== node) return false;
      if (content.kind === 'vote') {
        return message.type === 'vote-response' && to === content.candidate;
      }
      return message.type === 'vote-request' && (content.kind === 'timeout' || kind === 'vote');
    });
  return flight ? { message: flight.key } : null;
}
