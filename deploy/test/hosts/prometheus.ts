import { writeFileSync } from 'node:fs';
import { textOf, yamlIn } from '../shipped.js';
import type { Host } from './host.js';

interface Sample {
  readonly metric: Readonly<Record<string, string>>;
}

const SPEED_UP = 15;
const unitMs = { s: 1000, m: 60_000 };

/** Shortens each `for`, window and offset by the same factor, because some rules depend on their ratio. */
function shortened(rules: string): string {
  return rules.replaceAll(
    /(?<=for: |\[|offset )(\d+)([sm])\b/g,
    (_, count: string, unit: keyof typeof unitMs) =>
      `${Math.round((Number(count) * unitMs[unit]) / SPEED_UP)}ms`,
  );
}

/** A real Prometheus with the manual's scrape job and the shipped rules, both with shorter times. */
export class Prometheus {
  /** @param host has the directory from `quorate init` */
  constructor(private readonly host: Host) {
    const job = yamlIn('../docs/reference/metrics.md')[0]!.replace(
      /(?<=scrape_interval: ).+/,
      '2s',
    );
    writeFileSync(host.path('prometheus.yml'), `global: { evaluation_interval: 1s }\n${job}`);
    writeFileSync(host.path('prometheus-rules.yaml'), shortened(textOf('prometheus-rules.yaml')));
    host.start(`cp quorate-cluster/{reader.token,ca.pem} .
      exec prometheus --config.file prometheus.yml --storage.tsdb.path series`);
  }

  /** Rejects if the query is invalid. */
  async query(query: string): Promise<Sample[]> {
    const url = `http://127.0.0.1:9090/api/v1/query?query=${encodeURIComponent(query)}`;
    const response = await this.host.run(['curl', '-sS', '--fail-with-body', url]);
    return (JSON.parse(response) as { data: { result: Sample[] } }).data.result;
  }
}
