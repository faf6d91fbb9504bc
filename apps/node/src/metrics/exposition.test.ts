import { expect, it } from 'vitest';
import { by, counter, durations, exposition, gauge, histogram, labelled } from './exposition.js';

it('writes counters and gauges, with and without labels', () => {
  const text = exposition([
    counter('writes_total', 'Writes.', 3),
    gauge('term', 'The term.', 7),
    gauge('unknown', 'Is left out.', undefined),
    counter('reads_total', 'Reads.', by('consistency', { local: 1, linearizable: 2 })),
    gauge('match', 'Replicated entries.', by('peer', {})),
    counter('calls_total', 'Calls.', [
      labelled({ route: '/a', status: 'ok' }, 1),
      labelled({ route: '/a', status: 'failed' }, 0),
    ]),
    gauge('build_info', 'Versions.', [labelled({ version: '1.0', nodejs: '20' }, 1)]),
  ]);
  expect(text).toBe(`# HELP writes_total Writes.
# TYPE writes_total counter
writes_total 3
# HELP term The term.
# TYPE term gauge
term 7
# HELP reads_total Reads.
# TYPE reads_total counter
reads_total{consistency="local"} 1
reads_total{consistency="linearizable"} 2
# HELP match Replicated entries.
# TYPE match gauge
# HELP calls_total Calls.
# TYPE calls_total counter
calls_total{route="/a",status="ok"} 1
calls_total{route="/a",status="failed"} 0
# HELP build_info Versions.
# TYPE build_info gauge
build_info{version="1.0",nodejs="20"} 1
`);
});

it('writes histograms with cumulative buckets, and durations in seconds', () => {
  const data = { count: 4, sum: 1250, max: 1000, bounds: [1, 500], counts: [1, 2, 1] };
  const text = exposition([
    histogram('batch', 'Entries.', data),
    durations('wait_seconds', 'Waiting.', data),
  ]);
  expect(text).toBe(`# HELP batch Entries.
# TYPE batch histogram
batch_bucket{le="1"} 1
batch_bucket{le="500"} 3
batch_bucket{le="+Inf"} 4
batch_sum 1250
batch_count 4
# HELP wait_seconds Waiting.
# TYPE wait_seconds histogram
wait_seconds_bucket{le="0.001"} 1
wait_seconds_bucket{le="0.5"} 3
wait_seconds_bucket{le="+Inf"} 4
wait_seconds_sum 1.25
wait_seconds_count 4
`);
});
