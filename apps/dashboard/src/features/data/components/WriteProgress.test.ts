import { screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { renderWith, servicesSeeing } from '../../../../test/services.js';
import { frame, status } from '../../../../test/fixtures.js';
import { now, observedHistory } from '../../../../test/observed.js';
import WriteProgress from './WriteProgress.svelte';

const clock = { machine: 'traced', origin: 0 };

/** The progress of a write that was asked for at `now`, as it is shown so many ms later. */
function show(afterMs: number, answeredMs: number | null = null): void {
  const history = observedHistory();
  const words = frame(status('n3', { commitIndex: 10, appliedIndex: 10 }), 'run-n3');
  history.take({ t: now, kind: 'frame', node: 'n3', frame: { ...words, time: now, clock } });
  const placed = { kind: 'placed', at: 2, trace: 'w1', index: 11, term: 3 } as const;
  const batch = { run: 'run-n3', dropped: 0, records: [placed] };
  history.take({ t: now + 3, kind: 'trace', node: 'n3', batch });
  const late = frame(status('n2', { lastIndex: 11, commitIndex: 11, appliedIndex: 11 }), 'run-n2');
  history.take({ t: now + 90_000, kind: 'frame', node: 'n2', frame: late });
  const services = servicesSeeing(history.viewAt(now + afterMs));
  Object.defineProperty(services.cluster, 'history', { get: () => history });
  const answered = answeredMs === null ? null : { index: 11, term: 3, at: now + answeredMs };
  const write = { trace: 'w1', sentAt: now, answered };
  renderWith(services, WriteProgress, { write });
}

const says = () =>
  screen
    .getAllByRole('listitem')
    .map(({ textContent }) => textContent.trim().replaceAll(/\s+/g, ' '));

test('a write that is in the log is accepted, and its other steps are open', () => {
  show(100);
  expect(says()).toEqual([
    'requested',
    'accepted at 11, term 3 +2.0 ms',
    'not committed yet',
    'applied on 0 of 3',
  ]);
});

test('an answered write is committed, and the nodes report whether they have applied it', () => {
  show(100, 9);
  expect(says()).toContain('committed +9.0 ms');
  expect(says()).toContain('applied on 0 of 3');
});

test('a member counts however late it applies the write', () => {
  show(90_100, 9);
  expect(says()).toContain('applied on 1 of 3');
});

test('a write that takes long links to the explanation', () => {
  show(5_000);
  const link = screen.getByRole('link', { name: 'Why is entry 11 pending?' });
  expect(link.getAttribute('href')).toContain('why=pending%3A11');
});
