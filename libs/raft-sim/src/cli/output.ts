import { readFileSync } from 'node:fs';
import type { SimulationReport } from '../report.js';
import type { Job } from './job.js';
import { addressOfViolation } from './job-address.js';

/** The path is the same from `src` and from `dist`. */
const manifest = new URL('../../replay-version.json', import.meta.url);
/** Changes whenever a link of the playground would replay differently. `npm run links` raises it. */
const { version } = JSON.parse(readFileSync(manifest, 'utf8')) as { version: string };

export function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

/** The address at which the playground shows the violation of a run. */
export function addressToWatch(job: Job, { violation }: SimulationReport): string {
  return addressOfViolation(job, violation?.at ?? 0, version);
}

/** Estimates the remaining time from the average so far. */
export function timeLeft(done: number, of: number, passedMs: number): string {
  if (done === 0) return 'time left unknown';
  return `about ${Math.ceil(((passedMs / done) * (of - done)) / 60_000)} min left`;
}
