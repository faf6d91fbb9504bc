import { fireEvent, screen, within } from '@testing-library/svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { renderWith, servicesAt, servicesSeeing } from '../../../../test/services.js';
import {
  blank,
  killed,
  leading,
  member,
  process,
  status,
  three,
} from '../../../../test/fixtures.js';
import { now, observed } from '../../../../test/observed.js';
import { Story } from '../../../../test/story.js';
import type { ClusterView } from '../../../history/cluster/cluster-view.js';
import { settleMs } from '../../../state/confirmation.svelte.js';
import type { Services } from '../../../app/services.js';
import NodePage from './NodePage.svelte';

const asked: string[] = [];

beforeEach(() => {
  vi.useFakeTimers();
  asked.length = 0;
  vi.stubGlobal('fetch', (url: string, { method, body }: RequestInit) => {
    asked.push(`${method ?? ''} ${url} ${typeof body === 'string' ? body : ''}`.trim());
    return Promise.resolve(new Response('{}'));
  });
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

function show(
  id: string,
  view: ClusterView = observed(),
  services: Services = servicesSeeing(view),
) {
  renderWith(services, NodePage, { id });
  return screen.getByRole('article', { name: `Node ${id}` });
}

const words = (element: Element | null) => element?.textContent.trim().replaceAll(/\s+/g, ' ');
const field = (page: HTMLElement, name: string) =>
  words(page.querySelector(`[data-field="${name}"]`));
const button = (name: string) => screen.getByRole('button', { name });
const buttons = () => screen.getAllByRole('button').map((one) => one.textContent.trim());

test('"Copy as JSON" copies the whole status of the node', async () => {
  const writeText = vi.fn<(text: string) => void>();
  vi.stubGlobal('navigator', { clipboard: { writeText } });
  show('n2');
  await fireEvent.click(button('Copy as JSON'));
  expect(JSON.parse(writeText.mock.lastCall![0])).toMatchObject({ node: { status: status('n2') } });
});

test('a killed node is down, and can be started or wiped', () => {
  const page = show('n2', observed({ n2: { process: process('n2', killed) } }));
  expect(field(page, 'role')).toBe('Down');
  expect(buttons()).toEqual(expect.arrayContaining(['Start', 'Wipe']));
});

test('a connection that is broken says why', () => {
  const connections = [{ id: 'n1', connected: false, error: 'ECONNREFUSED', protocol: null }];
  show('n2', observed({ n2: { words: status('n2', { connections }) } }));
  expect(screen.getByText('No connection to n1: ECONNREFUSED')).toBeTruthy();
});

test('the page of an unknown node links to all nodes', () => {
  renderWith(servicesSeeing(observed()), NodePage, { id: 'n9' });
  expect(screen.getByText(/There is no node n9/)).toBeTruthy();
  expect(screen.getByRole('link', { name: 'All nodes' }).getAttribute('href')).toBe('#/nodes');
});

test('a node that this supervisor did not start cannot be stopped here', () => {
  const members = [...three, member('n7')];
  const view = observed({ n1: { words: leading('n1', { members }) } });
  show('n7', view);
  expect(screen.getByText(/Started elsewhere/)).toBeTruthy();
  expect(screen.queryByRole('button', { name: /^(Start|Stop|Pause)/ })).toBeNull();
});

test('a node without a supervisor shows its own events up to the playhead, newest first', () => {
  const { history } = new Story()
    .happens(900, 'n2', 'started', { text: 'first' })
    .happens(800, 'n2', 'started', { text: 'second' })
    .happens(700, 'n3', 'started', { text: 'foreign' })
    .happens(100, 'n2', 'started', { text: 'later' });
  history.take({ t: now - 600, kind: 'processes', list: { processes: [process('n1')] } });
  renderWith(servicesAt(history, now - 500), NodePage, { id: 'n2' });
  const events = screen.getByRole('region', { name: 'Latest events' });
  expect(words(events)).toMatch(/^Latest events [\d:.]+ second ?[\d:.]+ first$/);
});

test('a blank node can be joined, through the leader', async () => {
  show('n4', observed({ n4: { words: blank('n4') } }));
  await fireEvent.click(button('Join n4'));
  expect(asked).toEqual([
    'POST http://localhost:8000/members/changes {"changes":[{"type":"add","id":"n4","address":"127.0.0.1:9003"}]}',
  ]);
});

test('Kill needs one click while the quorum survives', async () => {
  show('n2');
  await fireEvent.click(button('Kill n2'));
  expect(asked).toEqual([`POST ${location.origin}/api/nodes/n2/kill`]);
});

async function clickWipeOfBlankNode(): Promise<void> {
  show('n4', observed({ n4: { words: blank('n4'), process: process('n4', killed) } }));
  await fireEvent.click(button('Wipe n4'));
}

test('wiping a blank node needs a second click, which says what happens', async () => {
  await clickWipeOfBlankNode();
  expect(asked).toEqual([]);
  expect(screen.getByText(/n4 holds no data/)).toBeTruthy();
  await vi.advanceTimersByTimeAsync(settleMs);
  await fireEvent.click(button('Confirm wipe n4'));
  expect(asked).toEqual([`POST ${location.origin}/api/nodes/n4/wipe`]);
});

test('a double click counts as one click', async () => {
  await clickWipeOfBlankNode();
  await fireEvent.click(button('Confirm wipe n4'));
  expect(asked).toEqual([]);
});

test('a first click on a dangerous action expires', async () => {
  await clickWipeOfBlankNode();
  await vi.advanceTimersByTimeAsync(6_000);
  expect(button('Wipe n4')).toBeTruthy();
  expect(screen.queryByRole('button', { name: 'Confirm wipe n4' })).toBeNull();
});

test('actions that heal need no confirmation', async () => {
  show('n2', observed({ n2: { process: process('n2', { state: 'paused' }) } }));
  await fireEvent.click(button('Resume n2'));
  expect(asked).toEqual([`POST ${location.origin}/api/nodes/n2/resume`]);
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
  show('n2', observed({ n2: { process: process('n2', { state: 'paused' }) } }));
  await fireEvent.click(button('Resume n2'));
  await vi.advanceTimersByTimeAsync(0);
  expect(screen.getByText('n2 does not run. Nothing was changed.')).toBeTruthy();
});

test('while the page shows the past, no action on the node is available', () => {
  const services = servicesSeeing(observed());
  services.playhead.seek(now - 5_000);
  show('n2', observed(), services);
  const actions = within(screen.getByRole('group', { name: 'Actions on n2' }));
  for (const one of actions.getAllByRole('button', { name: /^(?!More)/ })) {
    expect(one).toHaveProperty('disabled', true);
  }
});

test('a node of a replaced cluster says why it has stopped, and is not called removed by its cluster', () => {
  const unreadiness = 'n2 does not serve, because a recovery has replaced its cluster.';
  const stopped = { ...status('n2'), clusterId: 'replaced', removed: true, unreadiness };
  const text = words(show('n2', observed({ n2: { words: stopped } })));
  expect(text).toContain(unreadiness);
  expect(text).not.toContain('The cluster has removed it');
});
