import type { HistogramData } from '@quorate/raft';

// The text format of Prometheus, version 0.0.4.

export const contentType = 'text/plain; version=0.0.4; charset=utf-8';

/** What follows the name of the metric, such as `{role="leader"}` or `_sum`, and the value. */
type Sample = readonly [suffix: string, value: number];

export interface Metric {
  readonly name: string;
  readonly kind: 'counter' | 'gauge' | 'histogram';
  readonly help: string;
  /** undefined leaves the metric out. */
  readonly value: number | readonly Sample[] | undefined;
}

export function exposition(metrics: readonly Metric[]): string {
  let text = '';
  for (const { name, kind, help, value } of metrics) {
    if (value === undefined) continue;
    text += `# HELP ${name} ${help}\n# TYPE ${name} ${kind}\n`;
    const samples = typeof value === 'number' ? [['', value] as const] : value;
    for (const [suffix, number] of samples) text += `${name}${suffix} ${number}\n`;
  }
  return text;
}

export function counter(name: string, help: string, value: Metric['value']): Metric {
  return { name, kind: 'counter', help, value };
}

export function gauge(name: string, help: string, value: Metric['value']): Metric {
  return { name, kind: 'gauge', help, value };
}

/** @param unit divides the bounds and the sum */
export function histogram(name: string, help: string, data: HistogramData, unit = 1): Metric {
  const { count, sum, bounds, counts } = data;
  let below = 0;
  const buckets = bounds.map((bound, bucket): Sample => {
    below += counts[bucket] ?? 0;
    return [`_bucket{le="${bound / unit}"}`, below];
  });
  const value: Sample[] = [
    ...buckets,
    ['_bucket{le="+Inf"}', count],
    ['_sum', sum / unit],
    ['_count', count],
  ];
  return { name, kind: 'histogram', help, value };
}

/** A histogram of milliseconds in seconds, the base unit of Prometheus. */
export function durations(name: string, help: string, data: HistogramData): Metric {
  return histogram(name, help, data, 1000);
}

export function labelled(labels: Readonly<Record<string, string>>, value: number): Sample {
  const pairs = Object.entries(labels).map(([label, text]) => `${label}="${escaped(text)}"`);
  return [`{${pairs.join(',')}}`, value];
}

function escaped(text: string): string {
  return text.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n');
}

/** One sample for each value of a label. */
export function by(label: string, values: Readonly<Record<string, number>>): Sample[] {
  return Object.entries(values).map(([text, value]) => labelled({ [label]: text }, value));
}
