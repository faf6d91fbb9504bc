import { faultTable, linkFaults } from '@quorate/test-kit/fault-table';
import { expect, test } from 'vitest';
import { frame, killed, process } from '../../../test/fixtures.js';
import { now, observedHistory, type Seen } from '../../../test/observed.js';

test.each([...faultTable, ...linkFaults])(
  'the verdict has a tolerance of $tolerance with $name',
  (fault) => {
    const [{ members, outgoing }] = fault.statuses;
    const seen = [...members, ...(outgoing ?? [])].map(({ id }): [string, Seen] => {
      const words = fault.statuses.find((status) => status.id === id);
      return [id, words ? { words, ageMs: 2000 } : { words: null, process: process(id, killed) }];
    });
    const history = observedHistory(Object.fromEntries(seen));
    for (const status of fault.statuses) {
      history.take({ t: now - 100, kind: 'frame', node: status.id, frame: frame(status) });
    }
    expect(history.viewAt(now).verdict.tolerance).toBe(fault.tolerance);
  },
);
