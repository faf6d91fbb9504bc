import { fireEvent, screen } from '@testing-library/svelte';
import { afterEach, expect, test, vi } from 'vitest';
import { renderWith, servicesAt } from '../../../../test/services.js';
import { append, appendAnswer, Recorded } from '../../../../test/recorded.js';
import { routeOf } from '../../../state/route.js';
import EntryInspection from './EntryInspection.svelte';
import LinkInspection from './LinkInspection.svelte';
import MessageInspection from './MessageInspection.svelte';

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
const flightsOf = ({ history }: Recorded) => history.flights.all.all();

test('a message shows its fields, both its times, and the answer that it got', () => {
  const record = recorded();
  const [request, answer] = flightsOf(record);
  const props = { subject: request!.key };
  renderWith(servicesOf(record, 9), MessageInspection, props);
  expect(shown()).toContain('Latency 0.500 ms');
  expect(shown()).toContain('entries 11…11, 100 bytes');
  const link = screen.getByRole('link', { name: 'AppendEntries accepted' });
  const place = routeOf(link.getAttribute('href') ?? '');
  expect(place.params).toEqual({ message: answer!.key });
});

test('an answer names its request, and its moment can be shown', async () => {
  const record = recorded();
  const answer = flightsOf(record)[1]!;
  const services = servicesOf(record, 9);
  renderWith(services, MessageInspection, { subject: answer.key });
  expect(screen.getByRole('link', { name: /^AppendEntries, / })).toBeTruthy();
  await fireEvent.click(screen.getByRole('button', { name: 'Go to this moment' }));
  expect(answer.t - services.playhead.time).toBeGreaterThan(0);
  expect(services.playhead.speed).toBe(1 / 1_000);
});

test('a message that has left the history shows a note', () => {
  renderWith(servicesOf(recorded(), 9), MessageInspection, { subject: 'x/1' });
  expect(shown()).toContain('no longer in the history');
});

test('an entry shows when each node had it, counted from its first append', () => {
  const services = servicesOf(recorded(), 9);
  renderWith(services, EntryInspection, { subject: 'n1:11' });
  const rows = screen
    .getAllByRole('row')
    .map((row) => [...row.children].map((cell) => cell.textContent.trim()));
  expect(rows).toContainEqual(['n1', '+0.00 ms', '+4.00 ms', '+4.00 ms', '+4.00 ms']);
  expect(rows).toContainEqual(['n2', '+2.00 ms', '+3.00 ms', '–', '–']);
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
  await screen.findByText('colour');
  expect(asked).toEqual(['http://localhost:8000/log?from=11&limit=1']);
});

test('a missing entry shows a note', () => {
  const services = servicesOf(recorded(), 9);
  renderWith(services, EntryInspection, { subject: 'n3:12' });
  expect(shown()).toContain('n3 has no entry 12 in its log.');
});

test('a link shows its rates and its latest messages', () => {
  renderWith(servicesOf(recorded(), 9), LinkInspection, { subject: 'n1~n2' });
  expect(shown()).toContain('n1 → n2: 1 message per second');
  expect(shown()).toContain('n2 → n1 AppendEntries accepted');
});
