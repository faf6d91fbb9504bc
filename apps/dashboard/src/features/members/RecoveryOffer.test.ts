import { screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { blank, killed, process, status } from '../../../test/fixtures.js';
import { now, observed, observedHistory, type Seen } from '../../../test/observed.js';
import { renderWith, servicesSeeing } from '../../../test/services.js';
import Verdict from '../cluster/components/Verdict.svelte';
import { nextStep } from '../suggestions/logic/next-step.js';
import { recoverId } from './recovery-actions.js';

const emptied = (id: string): Seen => ({ words: blank(id) });
const lost = { n1: emptied('n1'), n2: emptied('n2') };

function offered(seen: Record<string, Seen>) {
  const services = servicesSeeing(observed(seen));
  renderWith(services, Verdict, {});
  const controls = [...screen.queryAllByRole('button'), ...screen.queryAllByRole('link')];
  return {
    action: services.actions.find(recoverId),
    labels: controls.map((one) => one.textContent.trim()),
  };
}

test('after a permanent loss of quorum, Recover replaces the Join buttons, and warns of what is lost', () => {
  const { action, labels } = offered(lost);
  expect(labels).toEqual(['Recover']);
  expect(screen.getByText(/n1 and n2 have lost their data/)).toBeTruthy();
  expect(action?.confirm).toMatchObject({ grade: 'typed', word: 'recover' });
  expect(action?.confirm?.impact).toMatch(
    /data of n3\..*writes can be lost.*leases end.*index jumps/,
  );
});

test('a lost quorum is explained before a full store, in which no key can be removed until then', () => {
  offered({ ...lost, n3: { words: status('n3', { quota: { usedBytes: 100, limitBytes: 100 } }) } });
  const [first, second] = document.querySelectorAll('.reasons');
  expect(first?.textContent).toMatch(/have lost their data.*Recover/s);
  expect(second?.textContent).toContain('Remove keys');
});

const elsewhere = (seen: Seen): Seen => ({ ...seen, process: null });

test.each<[string, Record<string, Seen>, string]>([
  ['a voter is only down', { ...lost, n2: { process: process('n2', killed) } }, 'A majority'],
  [
    'a voter is only paused',
    { ...lost, n2: { process: process('n2', { state: 'paused' }) } },
    'A majority',
  ],
  ['a member was joined by hand', { ...lost, n2: elsewhere(emptied('n2')) }, 'does not run n2'],
])('the page explains the repair instead if %s', (_, seen, reason) => {
  const { action, labels } = offered(seen);
  expect(action?.unavailable).toContain(reason);
  expect(labels).toContain('How to repair');
  expect(labels).not.toContain('Recover');
});

test('during an ordinary start, the page says that the nodes are starting, and offers no repair', () => {
  const starts = (id: string) => ({ process: process(id, { state: 'starting' }), ageMs: 11_000 });
  const history = observedHistory({ n1: starts('n1'), n2: starts('n2'), n3: starts('n3') });
  for (const node of ['n1', 'n2', 'n3']) {
    history.take({ t: now - 1, kind: 'link', node, link: 'closed', problem: null });
  }
  renderWith(servicesSeeing(history.viewAt(now)), Verdict, {});
  expect(screen.getByRole('heading').textContent).toBe('The nodes are starting…');
  expect(screen.queryByText('How to repair')).toBeNull();
});

test('only the voter with data is offered for a start, and nothing suggests that an empty one catches up', () => {
  const down = (id: string, clusterId: string | null) => ({
    process: process(id, { ...killed, clusterId }),
    ageMs: 11_000,
  });
  const seen = { n1: down('n1', null), n2: down('n2', 'c1') };
  expect(offered(seen).labels).toEqual(['Start n2', 'How to repair']);
  expect(nextStep(observedHistory(seen), observed(seen), true)).toBeNull();
});

test('a cluster with a quorum has neither', () => {
  const { action, labels } = offered({ n2: emptied('n2') });
  expect(action).toBeNull();
  expect(labels).not.toContain('How to repair');
});
