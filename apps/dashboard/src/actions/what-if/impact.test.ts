import { expect, test } from 'vitest';
import { blank, killed, process } from '../../../test/fixtures.js';
import { observed } from '../../../test/observed.js';
import type { ClusterView } from '../../history/cluster/cluster-view.js';
import { impactOf } from './impact.js';
import { impactText } from '../impact-texts.js';

function impact(id: string, view: ClusterView): string {
  const node = view.nodes.find((candidate) => candidate.id === id)!;
  return impactText(impactOf(node, view));
}

test('after killing one of three voters, no further failure is tolerated', () => {
  expect(impact('n2', observed())).toBe(
    '2 of 3 voters would be up, 2 needed: writes continue; one more failure stops them.',
  );
});

test('killing the leader says that another must be elected', () => {
  expect(impact('n1', observed())).toMatch(/^n1 leads; another must be elected\. 2 of 3/);
});

test('killing the second of three says that the quorum is lost', () => {
  const view = observed({ n3: { process: process('n3', killed) } });
  expect(impact('n2', view)).toContain('the quorum is lost, and nothing can be written');
});

test('killing a learner does not affect the quorum', () => {
  const view = observed({ n4: { words: blank('n4') } });
  expect(impact('n4', view)).toBe('n4 is not a voter: the quorum does not change.');
});
