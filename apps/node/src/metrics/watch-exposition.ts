import type { WatchHub } from '@quorate/services';
import { Exposition } from './exposition.js';

/** The watch streams of this node in the format of Prometheus. */
export function watchExposition({ metrics }: WatchHub): string {
  const { streams, starts, endings, historyBytes, oldestIndex } = metrics;
  const to = new Exposition();
  to.gauge('quorate_watch_streams', 'Open watch streams.', streams);
  to.counters(
    'quorate_watch_starts_total',
    'Opened streams: resumed, or by the reason of their reset.',
    'reason',
    starts,
  );
  to.counters(
    'quorate_watch_endings_total',
    'Streams that this node has ended.',
    'reason',
    endings,
  );
  to.gauge(
    'quorate_watch_history_bytes',
    'Size of the changes that are kept for watches.',
    historyBytes,
  );
  to.gauge(
    'quorate_watch_oldest_index',
    'Lowest index after which a watch can resume here.',
    oldestIndex,
  );
  return to.toString();
}
