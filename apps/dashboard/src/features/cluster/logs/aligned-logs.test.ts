import { expect, test } from 'vitest';
import { leading, status } from '../../../../test/fixtures.js';
import { Recorded } from '../../../../test/recorded.js';
import { alignedLogs } from './aligned-logs.js';

const endsOf = (recorded: Recorded) =>
  alignedLogs(recorded.history, recorded.history.viewAt(recorded.t(1))).map(({ last, commit }) => [
    last,
    commit,
  ]);

test('older and newer reports of followers are shown at the moment of the leader’s report', () => {
  const peers = leading().peers.map((peer) => ({ ...peer, match: 98 }));
  const recorded = new Recorded()
    .frame('n1', 0, leading('n1', { lastIndex: 100, commitIndex: 98, peers }))
    .frame('n3', 1, status('n3', { lastIndex: 200, commitIndex: 190 }));
  expect(endsOf(recorded)).toEqual([
    [100, 98],
    [98, 10],
    [100, 98],
  ]);
});

test('entries of an earlier term stay visible beyond the end of the leader’s log', () => {
  const recorded = new Recorded().frame(
    'n2',
    0,
    status('n2', { lastIndex: 14, lastTerm: 2, commitIndex: 5 }),
  );
  expect(endsOf(recorded)[1]).toEqual([14, 5]);
});
