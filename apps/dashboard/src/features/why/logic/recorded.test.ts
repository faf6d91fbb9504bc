import { expect, test } from 'vitest';
import { recordedElection } from '../../../../test/recorded-election.js';
import { timelineOf } from '../../../history/timeline/timeline.js';
import { explainWhy } from './explain.js';

test('a recording of a real cluster tells that the leader was killed, and how another won', async () => {
  const { history } = await recordedElection();
  const [answer, ...others] = explainWhy({ kind: 'change' }, history, history.viewAt(Infinity));
  expect(others).toEqual([]);
  expect(answer?.cause).toMatchObject({ kind: 'process', before: 'n1', what: 'killed' });
  expect(answer?.proofs.at(0)).toMatchObject({ kind: 'process', node: 'n1', how: null });
  expect(answer?.proofs.at(-1)).toMatchObject({ kind: 'event' });
});

test('at a moment between two leaders it tells who is missing, and that an election is due', async () => {
  const { history } = await recordedElection();
  const exit = timelineOf(history).processEvents.find(({ what }) => what === 'killed');
  const then = history.viewAt(exit?.t ?? NaN);
  expect(explainWhy({ kind: 'no-leader' }, history, then)[0]).toMatchObject({
    cause: { headline: { kind: 'no-leader', electing: false } },
    proofs: [{ kind: 'process', node: 'n1', what: 'killed' }],
  });
});
