import type { LogEntry, NodeStatus } from '@quorate/contract';
import { screen } from '@testing-library/svelte';
import { afterEach, expect, test, vi } from 'vitest';
import { leading, status } from '../../test/fixtures.js';
import { Recorded } from '../../test/recorded.js';
import { renderWith, servicesAt } from '../../test/services.js';
import Cluster from '../features/cluster/Cluster.svelte';
import EntryInspection from '../features/cluster/logs/EntryInspection.svelte';
import SaveRecording from '../features/playback/components/SaveRecording.svelte';
import { History } from '../history/history.js';
import Legend from './Legend.svelte';
import Navigation from './Navigation.svelte';

afterEach(() => {
  vi.unstubAllGlobals();
  window.history.replaceState(null, '', '#/');
});

const custom = { hasStore: false };
const label = '<b>book</b> seat 12A\nfor \u202eann';
const shownLabel = String.raw`<b>book</b> seat 12A for \u202eann`;

/** n1 leads, and has applied entry 10. */
function recorded(n3: Partial<NodeStatus> = custom) {
  const indexes = { last: 10, durable: 10, commit: 10, applied: 10 };
  return new Recorded()
    .frame('n1', -500, leading('n1', custom))
    .frame('n2', -500, status('n2', custom))
    .frame('n3', -500, status('n3', n3))
    .trace('n1', -400, { kind: 'log', whole: true, runs: [[1, 10, 3]] })
    .trace('n1', -300, { kind: 'mark', ...indexes, labels: { first: [label], more: 0 } });
}

function live(record = recorded()) {
  const services = servicesAt(record.history, record.t(0));
  services.playhead.live();
  return services;
}

function serveLog(): void {
  const subject = { kind: 'custom', names: [label], more: false };
  const entry = { term: 3, type: 'command', bytes: 9, command: null, text: label } as const;
  const entries: LogEntry[] = [{ ...entry, index: 10, subject }];
  const page = { firstIndex: 1, lastIndex: 10, commitIndex: 10, entries };
  vi.stubGlobal('fetch', () => Promise.resolve(Response.json(page)));
}

const pageNames = () => screen.getAllByRole('link').map((link) => link.textContent.trim());

test('a cluster without the store has no Data page, also before its first report', () => {
  const record = recorded();
  renderWith(servicesAt(record.history, record.t(-5_000)), Navigation, {});
  expect(pageNames()).toEqual(['Cluster', 'Nodes', 'Metrics']);
});

test('a cluster that runs elsewhere has no Data page and no key form before a node has reported', () => {
  const history = new History();
  const list = { processes: [], elsewhere: [{ id: 'n1', url: 'http://n1.example' }] };
  history.take({ t: 0, kind: 'processes', list });
  const services = servicesAt(history, 0);
  renderWith(services, Navigation, {});
  expect(pageNames()).toEqual(['Cluster', 'Nodes', 'Metrics']);
  services.playhead.live();
  renderWith(services, Cluster, {});
  expect(screen.queryByRole('textbox')).toBeNull();
});

test('the Data page appears as soon as one node has the store', () => {
  renderWith(live(recorded({})), Navigation, {});
  expect(pageNames()).toContain('Data');
});

test('without the store, no action, form or dialog mentions keys', () => {
  const services = live();
  renderWith(services, Cluster, {});
  renderWith(services, Legend, {});
  renderWith(services, SaveRecording, { onclose: () => undefined });
  expect(screen.queryByRole('textbox')).toBeNull();
  const texts = [document.body.textContent, ...services.actions.all.map(({ name }) => name)];
  expect(texts.join(' ')).not.toMatch(/(?<!-)\b(keys?|leases?)\b/i);
});

test('the log and the events show the whole label of a command, as text on one line', async () => {
  serveLog();
  renderWith(live(), Cluster, {});
  expect(screen.getByText(`Command “${shownLabel}” was committed`)).toBeTruthy();
  const [square] = await screen.findAllByText(shownLabel);
  expect(square?.closest('[data-entry]')?.getAttribute('title')).toContain(shownLabel);
});

test('the details of an entry show its label', async () => {
  serveLog();
  renderWith(live(), EntryInspection, { subject: 'n1:10' });
  expect(await screen.findByText(shownLabel)).toBeTruthy();
});
