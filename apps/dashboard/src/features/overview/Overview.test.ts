import { fireEvent, screen, within } from '@testing-library/svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { renderWith, servicesAt, servicesSeeing } from '../../../test/services.js';
import { blank, killed, process, status } from '../../../test/fixtures.js';
import { sample } from '../../../test/heard.js';
import { now, observed } from '../../../test/observed.js';
import { Story } from '../../../test/story.js';
import type { ClusterView } from '../../history/cluster/cluster-view.js';
import { settleMs } from '../../state/confirmation.svelte.js';
import type { Services } from '../../app/services.js';
import Overview from './Overview.svelte';

const asked: string[] = [];

beforeEach(() => {
  vi.useFakeTimers();
  asked.length = 0;
  vi.stubGlobal('fetch', (url: string, { method }: RequestInit) => {
    asked.push(`${method ?? ''} ${url}`);
    return Promise.resolve(new Response('{}'));
  });
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

function show(view: ClusterView = observed()): Services {
  const services = servicesSeeing(view);
  renderWith(services, Overview, {});
  return services;
}

function row(id: string): HTMLElement {
  const found = document.querySelector<HTMLElement>(`tr[data-node="${id}"]`);
  if (!found) throw new Error(`no row of ${id}`);
  return found;
}

const field = (where: HTMLElement, name: string) =>
  where.querySelector(`[data-field="${name}"]`)?.textContent.trim().replaceAll(/\s+/g, ' ');
const button = (where: HTMLElement, name: string) =>
  within(where).getByRole('button', { name, hidden: true });

test('each node has a row with its role and its progress', () => {
  show();
  expect(field(row('n1'), 'role')).toBe('Leader');
  expect(field(row('n2'), 'role')).toBe('Follower');
  expect(field(row('n2'), 'contact')).toBe('20 ms');
  expect(field(row('n2'), 'commit')).toBe('10');
});

test('differences from the leader are marked with a symbol, not only by colour', () => {
  show(observed({ n2: { words: status('n2', { term: 2, leader: null, commitIndex: 7 }) } }));
  expect(field(row('n2'), 'term')).toBe('≠ 2');
  expect(field(row('n2'), 'commit')).toBe('−3 7');
  expect(field(row('n2'), 'leader')).toBe('knows no leader');
});

test('a killed node is down, with the age of its data, and the verdict suggests to start it', async () => {
  show(observed({ n2: { process: process('n2', killed), ageMs: 12_000 } }));
  expect(field(row('n2'), 'role')).toBe('Down');
  expect(field(row('n2'), 'age')).toBe('12 s ago');
  expect(field(row('n2'), 'process')).toBe('exited (SIGKILL)');
  const remedies = screen.getByRole('group', { name: 'Suggested actions' });
  await fireEvent.click(button(remedies, 'Start n2'));
  expect(asked).toEqual([`POST ${location.origin}/api/nodes/n2/start`]);
});

test('killing a follower needs a second click on the same button, which describes the effect', async () => {
  show();
  await fireEvent.click(button(row('n2'), 'Kill n2'));
  expect(asked).toEqual([]);
  expect(within(row('n2')).getByText(/2 of 3 voters would be up/)).toBeTruthy();
  await fireEvent.click(button(row('n2'), 'Confirm kill n2'));
  expect(asked).toEqual([]);
  await vi.advanceTimersByTimeAsync(settleMs);
  await fireEvent.click(button(row('n2'), 'Confirm kill n2'));
  expect(asked).toEqual([`POST ${location.origin}/api/nodes/n2/kill`]);
});

test('a first click expires after some time, and when another action is clicked', async () => {
  show();
  await fireEvent.click(button(row('n2'), 'Kill n2'));
  await fireEvent.click(button(row('n2'), 'Stop n2'));
  expect(button(row('n2'), 'Kill n2')).toBeTruthy();
  await vi.advanceTimersByTimeAsync(6_000);
  expect(button(row('n2'), 'Stop n2')).toBeTruthy();
});

test('a failed action shows the reason, and whether it may have taken effect', async () => {
  const refusal = {
    code: 'conflict',
    message: 'n2 does not run.',
    outcome: 'not-applied',
    retryable: false,
    leader: null,
  };
  vi.stubGlobal('fetch', () => Promise.resolve(Response.json(refusal, { status: 409 })));
  show(observed({ n2: { process: process('n2', { state: 'paused' }) } }));
  await fireEvent.click(button(row('n2'), 'Resume n2'));
  await vi.advanceTimersByTimeAsync(0);
  expect(screen.getByText('n2: n2 does not run. Nothing was changed.')).toBeTruthy();
});

test('an action that the server forbids says so', async () => {
  vi.stubGlobal('fetch', () => Promise.resolve(new Response('', { status: 403 })));
  show(observed({ n2: { process: process('n2', { state: 'paused' }) } }));
  await fireEvent.click(button(row('n2'), 'Resume n2'));
  await vi.advanceTimersByTimeAsync(0);
  expect(screen.getByText(/This page is not allowed to do that/)).toBeTruthy();
});

test('while the page shows the past, actions on nodes are disabled, with the reason on the button', () => {
  const services = servicesSeeing(observed());
  services.playhead.seek(now - 5_000);
  renderWith(services, Overview, {});
  const kill = button(row('n2'), 'Kill n2') as HTMLButtonElement;
  expect([kill.disabled, kill.title]).toEqual([
    true,
    'The page shows the past. Go back to live to do this.',
  ]);
});

test('a verdict other than healthy links to its explanation', () => {
  show(observed({ n1: { process: process('n1', killed), ageMs: 50 } }));
  const link = screen.getByRole('link', { name: 'Why is there no leader?' });
  expect(link.getAttribute('href')).toContain('why=no-leader');
});

test('a blank node can become the first member of a cluster', async () => {
  const words = (id: string) => ({ words: blank(id) });
  show(observed({ n1: words('n1'), n2: words('n2'), n3: words('n3') }));
  const remedies = screen.getByRole('group', { name: 'Suggested actions' });
  await fireEvent.click(button(remedies, 'Make n1 the first member'));
  expect(asked).toEqual(['POST http://localhost:8000/bootstrap']);
});

test('the traffic and the latency of the cluster are shown while they are fresh', () => {
  const { history } = new Story();
  const latency = { p50: 1.24, p99: 8 };
  history.take({
    t: now - 1_000,
    kind: 'metrics',
    node: 'n1',
    sample: sample({ writes: { rate: 40, failed: 0, latency } }),
  });
  const figures = (t: number) => {
    const services = servicesAt(history, t);
    const { container, unmount } = renderWith(services, Overview, {});
    const said = ['writes', 'latency'].map((name) => field(container, name));
    unmount();
    return said;
  };
  expect(figures(now)).toEqual(['40', '8.0 ms']);
  expect(figures(now + 10_000)).toEqual(['–', '–']);
});
