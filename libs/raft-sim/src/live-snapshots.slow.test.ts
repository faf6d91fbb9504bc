import { runs } from '@quorate/test-kit/properties';
import { expect, test } from 'vitest';
import { formatReport } from './report.js';
import { simulate } from './simulate.js';

const seeds = Array.from({ length: runs(12) }, (_, at) => at + 1);

test.each(seeds)(
  'a state machine whose snapshots loop over its live state breaks no rule under faults: seed %i',
  async (seed) => {
    const report = await simulate({ seed, weather: { hasLiveSnapshots: true } });
    expect(report.violation, formatReport(report)).toBeNull();
  },
);
