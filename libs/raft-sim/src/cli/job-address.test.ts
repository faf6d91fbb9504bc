import { expect, test } from 'vitest';
import type { Job } from './job.js';
import { addressOfViolation, jobIn } from './job-address.js';

test.each<Job>([
  { type: 'seed', run: { seed: 77, nodes: 5 } },
  { type: 'seed', run: { seed: 77, nodes: 5, steps: 900 } },
  { type: 'seed', run: { seed: 77, nodes: 5 }, planned: true },
  { type: 'seed', run: { seed: 77, nodes: 5 }, careless: true },
  { type: 'planted', seed: 3, name: 'votes-for-any-log' },
])('an address names the whole run, and the moment one second before the violation', (job) => {
  const address = new URL(addressOfViolation(job, 12_345.6, '1.2.3'));
  expect(jobIn(address.searchParams)).toEqual({ job, until: 11_345, version: '1.2.3' });
});
