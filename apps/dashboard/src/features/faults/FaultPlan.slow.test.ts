import { eventually } from '@quorate/test-kit';
import { fireEvent, screen, within } from '@testing-library/svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { renderWith, servicesSeeing } from '../../../test/services.js';
import { fault, killed, leading, process, status } from '../../../test/fixtures.js';
import { observed, type Seen } from '../../../test/observed.js';
import type { Services } from '../../app/services.js';
import Cluster from '../cluster/Cluster.svelte';
import FaultStrip from './FaultStrip.svelte';

/** The requests that change something. */
let asked: { method: string; url: string; body: unknown }[] = [];

beforeEach(() => {
  asked = [];
  vi.stubGlobal('fetch', (url: string, { method, body }: RequestInit) => {
    const sent: unknown = typeof body === 'string' ? JSON.parse(body) : null;
    if (method !== 'GET') asked.push({ method: method ?? 'GET', url, body: sent });
    const answer = method === 'POST' ? { ...fault(), ...(sent as object) } : { faults: [] };
    return Promise.resolve(Response.json(answer));
  });
});

afterEach(() => vi.unstubAllGlobals());

const open = { faults: [] };

/** Three nodes that take faults. */
async function show(query: string, seen: Record<string, Seen> = {}): Promise<Services> {
  window.location.hash = `#/cluster?${query}`;
  const view = observed({
    n1: { words: leading('n1', open) },
    n2: { words: status('n2', open) },
    n3: { words: status('n3', open) },
    ...seen,
  });
  const services = servicesSeeing(view);
  renderWith(services, Cluster, {});
  renderWith(services, FaultStrip, {});
  await vi.dynamicImportSettled();
  return services;
}

const button = (name: string | RegExp) => screen.getByRole<HTMLButtonElement>('button', { name });
const plan = () => within(screen.getByTestId('plan'));
const settled = () => eventually(() => expect(screen.queryByText('Applying…')).toBeNull());

test('selected nodes are separated from the others after a preview', async () => {
  const services = await show('side=n2');
  await fireEvent.click(button(/^n1, /));
  await fireEvent.click(button(/^n2, /));
  expect(plan().getByText('Partition n1 from n2 and n3')).toBeTruthy();
  expect(plan().getByText(/n1 leads now and will be cut off/)).toBeTruthy();
  expect(asked).toEqual([]);

  await fireEvent.click(button(/^Apply/));
  await settled();
  expect(asked.map(({ url, body }) => [url, (body as { peer: string }).peer])).toEqual([
    ['http://localhost:8000/faults', 'n2'],
    ['http://localhost:8001/faults', 'n1'],
    ['http://localhost:8000/faults', 'n3'],
    ['http://localhost:8002/faults', 'n1'],
  ]);
  expect(asked[0]).toMatchObject({
    method: 'POST',
    body: { direction: 'out', effect: { type: 'cut' }, owner: 'the dashboard', ttlMs: 60_000 },
  });
  // A fault is in force only once a node reports it.
  await eventually(() => expect(services.router.params.side).toBeUndefined());
  expect(screen.queryByTestId('fault-strip')).toBeNull();
});

test('a fault that loses the quorum needs a confirmation in the dialog before it is sent', async () => {
  const services = await show('side=n2', { n3: { process: process('n3', killed) } });
  expect(plan().getByText(/No node reaches a quorum/)).toBeTruthy();
  await fireEvent.click(button(/^Apply/));
  expect(services.confirmation.asked?.confirm?.grade).toBe('dialog');
  expect(asked).toEqual([]);
});

test('Escape closes the plan, but an open dialog first', async () => {
  const { overlay } = await show('side=n2');
  overlay.show('legend');
  await fireEvent.keyDown(document, { key: 'Escape' });
  expect(screen.queryByTestId('plan')).not.toBeNull();
  overlay.close();
  await fireEvent.keyDown(document, { key: 'Escape' });
  expect(screen.queryByTestId('plan')).toBeNull();
});

test('the editor of a link plans effect, amount and direction', async () => {
  const services = await show('link=n1>n2&effect=cut');
  await fireEvent.change(screen.getByLabelText('Effect'), { target: { value: 'loss' } });
  await fireEvent.input(screen.getByLabelText('Packet loss, %'), { target: { value: '35' } });
  await fireEvent.click(screen.getByRole('checkbox', { name: 'both directions' }));
  expect(plan().getByText('n1 ↔ n2 35 % lost')).toBeTruthy();
  expect(services.router.params).toMatchObject({ link: 'n1>n2', effect: 'loss:35', both: '1' });
  // A figure that no node would take is not taken over.
  await fireEvent.input(screen.getByLabelText('Packet loss, %'), { target: { value: '350' } });
  expect(services.router.params.effect).toBe('loss:35');
});

test('the proposed network fault goes from the leader to a node that is up', async () => {
  const { router } = await show('', {
    n1: { process: process('n1', killed) },
    n2: { words: status('n2', { ...open, leader: { ...status('n2').leader!, id: 'n3' } }) },
    n3: { words: leading('n3', open) },
  });
  await fireEvent.click(button('Inject a network fault'));
  router.moved();
  expect(router.params).toEqual({ link: 'n3>n2', effect: 'cut' });
});

test.each([
  ['link=n1>n2&effect=cut', 'n1 leads now and keeps its quorum. Writes continue.'],
  ['side=n1', /steps down\. n2 and n3 reach a quorum of 2: one of them will lead/],
])('the preview of %s announces an election only if the leader is cut off', async (query, text) => {
  await show(query);
  expect(plan().getByText(text)).toBeTruthy();
});

test('a new fault replaces the earlier one of its link after it is in force', async () => {
  await show('link=n1>n2&effect=delay:200', {
    n1: { words: leading('n1', { faults: [fault(), fault({ id: 'f2', peer: 'n3' })] }) },
  });
  await fireEvent.click(button(/^Apply/));
  await eventually(() => expect(asked).toHaveLength(2));
  expect(asked.map(({ method, url }) => `${method} ${url}`)).toEqual([
    'POST http://localhost:8000/faults',
    'DELETE http://localhost:8000/faults/f1',
  ]);
});

test('healing one fault or all faults needs no confirmation', async () => {
  await show('', { n1: { words: leading('n1', { faults: [fault()] }) } });
  await fireEvent.click(button('Heal n1 → n2 (cut)'));
  expect(asked.map(({ method, url }) => `${method} ${url}`)).toEqual([
    'DELETE http://localhost:8000/faults/f1',
  ]);
  await eventually(() => expect(screen.queryByText('Healing…')).toBeNull());
  await fireEvent.click(button('Heal all'));
  expect(asked.slice(1).map(({ method, url }) => `${method} ${url}`)).toEqual([
    'DELETE http://localhost:8000/faults',
    'DELETE http://localhost:8001/faults',
    'DELETE http://localhost:8002/faults',
  ]);
});

test('if a node refuses a fault, the error is shown and the preview stays', async () => {
  const services = await show('side=n1');
  vi.stubGlobal('fetch', () => {
    const refusal = { code: 'bad-request', message: '64 faults last already.' };
    const body = { ...refusal, outcome: 'not-applied', retryable: false, leader: null };
    return Promise.resolve(Response.json(body, { status: 400 }));
  });
  await fireEvent.click(button(/^Apply/));
  await eventually(() => expect(screen.getByText(/64 faults last already/)).toBeTruthy());
  expect(services.router.params.side).toBe('n1');
});

test('while faults are off, none is available, and Partition and a link to one say why', async () => {
  const off = { faults: null };
  const { actions } = await show('side=n1', {
    n1: { words: leading('n1', off) },
    n2: { words: status('n2', off) },
    n3: { words: status('n3', off) },
  });
  expect(plan().getByText(/Fault injection is disabled/)).toBeTruthy();
  await fireEvent.click(button('Cancel'));
  expect(button('Partition').title).toContain('QUORATE_CHAOS=on');
  const faults = actions.all.filter(({ group }) => group === 'fault');
  expect(faults.filter(({ unavailable }) => unavailable === null)).toEqual([]);
});

test('a partition is one line, also after the separated node has gone down', async () => {
  const cut = { faults: [fault({ peer: 'n3' })] };
  await show('', {
    n1: { words: leading('n1', cut) },
    n2: { words: status('n2', cut) },
    n3: { process: process('n3', killed) },
  });
  expect(screen.getAllByTestId('divider')).toHaveLength(1);
  expect(screen.getByText('Injected partition.')).toBeTruthy();
});
