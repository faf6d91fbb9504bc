import { expect, test } from 'vitest';
import { leading, member, status } from '../../../test/fixtures.js';
import { observed, type Seen } from '../../../test/observed.js';
import type { ClusterView } from '../../history/cluster/cluster-view.js';
import { between, cut } from '../../features/faults/logic/plan.js';
import { presets, rulesOf, type Preset } from '../../features/faults/logic/presets.js';
import { ifLinks } from './what-if.js';

function five(seen: Record<string, Seen> = {}): ClusterView {
  const members = ['n1', 'n2', 'n3', 'n4', 'n5'].map((id) => member(id));
  const others = members.slice(1).map(({ id }) => [id, { words: status(id, { members }) }]);
  return observed({
    n1: { words: leading('n1', { members }) },
    ...(Object.fromEntries(others) as Record<string, Seen>),
    ...seen,
  });
}

const after = (preset: Preset, view: ClusterView) => ifLinks(rulesOf(preset, view)!, view).after;
const separating = (one: string[], other: string[]) =>
  ifLinks(between(one, other, cut), five()).after;

test('without further faults, nothing changes', () => {
  const { before, after } = ifLinks([], observed());
  expect(after).toEqual(before);
});

test('an isolated leader loses its quorum, and the others can elect a new one', () => {
  const others = ['n2', 'n3', 'n4', 'n5'];
  expect(separating(['n1'], others)).toMatchObject({
    groups: [others, ['n1']],
    electable: others,
    leader: null,
    working: others,
    tolerance: 1,
  });
});

test('a split leaves the leader with the smaller side', () => {
  expect(separating(['n1', 'n2'], ['n3', 'n4', 'n5'])).toMatchObject({
    groups: [
      ['n3', 'n4', 'n5'],
      ['n1', 'n2'],
    ],
    leader: null,
  });
});

test('with a bridge, all nodes stay connected, and the middle node must not fail', () => {
  const { groups, critical } = after('bridge', five());
  expect([groups.length, critical.length]).toEqual([1, 1]);
});

test('delays separate no nodes', () => {
  expect(after('slow-leader', observed())).toMatchObject({ leader: 'n1', tolerance: 1 });
});

test('a flapping link counts as cut', () => {
  expect(after('flapping-link', observed()).working).toEqual(['n1', 'n3']);
});

test('presets need a leader', () => {
  const view = observed({ n1: { words: status('n1', { leader: null }) } });
  for (const preset of Object.keys(presets) as Preset[]) expect(rulesOf(preset, view)).toBeNull();
});
