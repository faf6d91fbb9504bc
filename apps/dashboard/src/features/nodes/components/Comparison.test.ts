import { screen, within } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { renderWith, servicesSeeing } from '../../../../test/services.js';
import { status } from '../../../../test/fixtures.js';
import { observed, type Seen } from '../../../../test/observed.js';
import Comparison from './Comparison.svelte';

function show(seen: Record<string, Seen> = {}): void {
  location.hash = '#/nodes';
  const view = observed(seen);
  renderWith(servicesSeeing(view), Comparison, { nodes: view.nodes });
}

const words = (element: Element) => element.textContent.trim().replaceAll(/\s+/g, ' ');
const row = (name: string | RegExp) => screen.getByRole('row', { name });
const cells = (name: string | RegExp) => within(row(name)).getAllByRole('cell').map(words);

const differing = { n2: { words: status('n2', { term: 4 }) } };

test('each node has a column', () => {
  show();
  expect(cells(/^Commit index/)).toEqual(['10', '10', '10']);
});

test('a value that differs from that of the leader is marked by a sign and in words', () => {
  show(differing);
  expect(cells(/^Term/)).toEqual(['3', '4 ≠ (differs from the leader)', '3']);
});
