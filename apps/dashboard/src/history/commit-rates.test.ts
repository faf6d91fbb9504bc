import { expect, test } from 'vitest';
import { frame, leading } from '../../test/fixtures.js';
import { committedBetween } from './commit-rates.js';
import { History } from './history.js';

test('the indexes that a recovery skips do not count as commits', () => {
  const history = new History();
  const reports = [
    { commitIndex: 10 },
    { commitIndex: 12 },
    { commitIndex: 5e11, clusterId: 'new' },
    { commitIndex: 5e11 + 3, clusterId: 'new' },
  ];
  for (const [t, report] of reports.entries()) {
    history.take({ t, kind: 'frame', node: 'n1', frame: frame(leading('n1', report)) });
  }
  expect(committedBetween([history.of('n1')], [0, 1, 2, 3])).toEqual([2, 0, 3]);
});
