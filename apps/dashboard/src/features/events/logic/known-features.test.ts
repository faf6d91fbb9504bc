import { expect, test } from 'vitest';
import { three } from '../../../../test/fixtures.js';
import { Recorded } from '../../../../test/recorded.js';
import { feedOf } from './feed.js';

const configuration = (index: number, committed: boolean) => ({
  configuration: { index, members: three, outgoing: null },
  committed,
});
const enabled = (...features: string[]) => ({ features, text: `enabled ${features.join()}` });
const linesOf = ({ history }: Recorded) =>
  feedOf(history, Infinity).flatMap(({ kind, text }) => (kind === 'logged' ? text : []));

/** n2 has bootstrapped a cluster, and leads it. */
const bootstrapped = () =>
  new Recorded()
    .event('n2', 0, 'configuration-changed', configuration(1, false))
    .event('n2', 10, 'role-changed', { role: 'leader', term: 4 })
    .event('n2', 20, 'configuration-changed', configuration(1, true))
    .event('n2', 20, 'features-enabled', enabled('a', 'b'));

test('the features of a new cluster are no news, also if a join follows immediately', () => {
  const recorded = bootstrapped()
    .event('n2', 20, 'configuration-changed', configuration(3, false))
    .event('n3', 30, 'configuration-changed', configuration(3, false))
    .event('n3', 40, 'features-enabled', enabled('a', 'b'));
  expect(linesOf(recorded)).toEqual([]);
});

test('the features are no news after a restart of the leader', () => {
  const recorded = bootstrapped()
    .event('n2', 30, 'configuration-changed', configuration(3, false))
    .event('n2', 100, 'started')
    .event('n2', 110, 'role-changed', { role: 'leader', term: 5 })
    .event('n2', 120, 'configuration-changed', configuration(3, true))
    .event('n2', 120, 'features-enabled', enabled('a', 'b'));
  expect(linesOf(recorded)).toEqual([]);
});

test('a feature that a running cluster gains has one line, whoever learns of it later', () => {
  const recorded = bootstrapped();
  for (const [node, ms] of [
    ['n2', 100],
    ['n3', 105],
    ['n4', 60_000],
  ] as const) {
    recorded
      .event(node, ms, 'configuration-changed', configuration(9, false))
      .event(node, ms + 10, 'configuration-changed', configuration(9, true))
      .event(node, ms + 10, 'features-enabled', enabled('c'));
  }
  expect(linesOf(recorded)).toEqual(['n2: enabled c']);
});
