import { screen } from '@testing-library/svelte';
import { afterEach, expect, test, vi } from 'vitest';
import { renderWith, servicesAt } from '../../../../test/services.js';
import { append, appendAnswer, Recorded } from '../../../../test/recorded.js';
import EntryInspection from './EntryInspection.svelte';

afterEach(() => {
  vi.unstubAllGlobals();
  window.history.replaceState(null, '', '#/');
});

const mark = (durable: number, commit: number) =>
  ({ kind: 'mark', last: 11, durable, commit, applied: commit }) as const;

/** n1 sends entry 11 to n2, and n2 answers; both write it and commit it. */
function recorded(): Recorded {
  const record = new Recorded();
  for (const id of ['n1', 'n2']) {
    record.trace(id, 0, { kind: 'log', whole: true, runs: [[1, 10, 3]] });
    record.trace(id, 0, mark(10, 10));
  }
  record.trace('n1', 1, { kind: 'log', whole: false, runs: [[11, 11, 3]] });
  record.message({ from: 'n1', to: 'n2', sent: 2, received: 2.5, message: append(11, 11) });
  record.trace('n2', 3, { kind: 'log', whole: false, runs: [[11, 11, 3]] });
  record.trace('n2', 4, mark(11, 10));
  record.message({ from: 'n2', to: 'n1', sent: 4, received: 4.25, message: appendAnswer(11) });
  record.trace('n1', 5, mark(11, 11));
  return record;
}

const servicesOf = (record: Recorded, ms: number) => servicesAt(record.history, record.t(ms));
const shown = () => document.body.textContent.replaceAll(/\s+/g, ' ');

test('in the past, an entry shows its state on this node and not its content', () => {
  renderWith(servicesOf(recorded(), 9), EntryInspection, { subject: 'n1:11' });
  expect(shown()).toContain('Term 3');
  expect(shown()).toContain('Go back to live to read its content');
});

test('the live page reads the content of an entry from its node', async () => {
  const asked: string[] = [];
  const command = { operation: 'set', key: 'colour', preview: 'blue' };
  const entry = { index: 11, term: 3, type: 'command', bytes: 9, command, text: null };
  vi.stubGlobal('fetch', (url: string) => {
    asked.push(url);
    const page = { firstIndex: 1, lastIndex: 11, commitIndex: 11, entries: [entry] };
    return Promise.resolve(Response.json(page));
  });
  const services = servicesOf(recorded(), 9);
  services.playhead.live();
  renderWith(services, EntryInspection, { subject: 'n1:11' });
  await screen.findByText("set 'colour'");
  expect(asked).toEqual(['http://localhost:8000/log?from=11&limit=1']);
});

test('the entry of a typed action shows its arguments, result and changes', async () => {
  const subject = { kind: 'state', names: ['take'], more: false, state: 'stock' };
  const place = { index: 11, term: 3 };
  const entry = {
    ...place,
    type: 'session',
    bytes: 9,
    command: null,
    text: 'stock: take',
    subject,
  };
  const entries = [{ ...entry, effects: [{ changed: true }] }];
  const calls = [{ action: 'take', arguments: '"pear", 3', result: '4' }];
  const changes = [{ path: '/pear', type: 'set', value: '4' }];
  const item = { ...place, replica: 'n1', kind: 'actions', calls, errors: [], changes };
  vi.stubGlobal('fetch', (url: string) =>
    Promise.resolve(
      Response.json(
        url.includes('/states/stock/history?from=11')
          ? { items: [{ ...item, callCount: 1, changeCount: 1 }], next: null, isCompacted: false }
          : { firstIndex: 1, lastIndex: 11, commitIndex: 11, entries },
      ),
    ),
  );
  const services = servicesOf(recorded(), 9);
  services.playhead.live();
  renderWith(services, EntryInspection, { subject: 'n1:11' });
  await screen.findByRole('list', { name: 'Actions' });
  expect(shown()).toContain('take("pear", 3) returned 4');
});

test('a missing entry shows a note', () => {
  const services = servicesOf(recorded(), 9);
  renderWith(services, EntryInspection, { subject: 'n3:12' });
  expect(shown()).toContain('n3 has no entry 12 in its log.');
});
