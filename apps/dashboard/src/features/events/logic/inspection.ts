import type { History } from '../../../history/history.js';
import type { FeedLine } from './fold.js';

/** Messages are looked for within this time, ms. */
const nearMs = 1_000;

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
