import { fireEvent, screen, within } from '@testing-library/svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { eventually } from '../../../test/eventually.js';
import { renderWith, servicesSeeing } from '../../../test/services.js';
import { fault, killed, leading, process, status } from '../../../test/fixtures.js';
import { observed, type Seen } from '../../../test/observed.js';
import type { Services } from '../../app/services.js';
import Chaos from './Chaos.svelte';
import FaultStrip from './FaultStrip.svelte';

/** What was asked of nodes. */
let asked: { method: string; url: string; body: unknown }[] = [];

beforeEach(() => {
  asked = [];
  window.location.hash = '#/chaos';
  vi.stubGlobal('fetch', (url: string, { method, body }: RequestInit) => {
    const sent: unknown = typeof body === 'string' ? JSON.parse(body) : null;
    asked.push({ method: method ?? 'GET', url, body: sent });
    const answer = method === 'POST' ? { ...fault(), ...(sent as object) } : { faults: [] };
    return Promise.resolve(Response.json(answer));
  });
});

afterEach(() => vi.unstubAllGlobals());

const open = { faults: [] };

/** Three nodes that take faults. */
function show(seen: Record<string, Seen> = {}): Services {
  const view = observed({
    n1: { words: leading('n1', open) },
    n2: { words: status('n2', open) },
    n3: { words: status('n3', open) },
    ...seen,
  });
  const services = servicesSeeing(view);
  renderWith(services, Chaos, {});
  return services;
}

const button = (name: string | RegExp) => screen.getByRole<HTMLButtonElement>('button', { name });
const plan = () => within(screen.getByTestId('plan'));
const settled = () => eventually(() => expect(screen.queryByText('Applying…')).toBeNull());

test('selected nodes are separated from the others after a preview', async () => {
  const services = show();
  await fireEvent.click(button('n1'));
  expect(plan().getByText('Separate n1 from n2 and n3')).toBeTruthy();
  expect(plan().getByText(/n1 leads now and will be cut off/)).toBeTruthy();
  expect(asked).toEqual([]);

  services.chaos.owner = 'ann';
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
    body: { direction: 'out', effect: { type: 'cut' }, owner: 'ann', ttlMs: 60_000 },
  });
  // Done is only what a node says; the plan is put away.
  await eventually(() => expect(services.router.params.side).toBeUndefined());
  expect(screen.getByText('No fault is in force.')).toBeTruthy();
});

test('a line across the ring separates the nodes', async () => {
  const services = show();
  const ring = screen.getByTestId('partition-ring');
  const rect = { left: 0, top: 0, width: 300, height: 300 };
  ring.getBoundingClientRect = () => rect as DOMRect;
  ring.setPointerCapture = () => undefined;
  // Below n1, which is at the top, from the right to the left.
  await fireEvent.pointerDown(ring, { button: 0, clientX: 290, clientY: 120 });
  await fireEvent.pointerMove(ring, { clientX: 10, clientY: 120 });
  await fireEvent.pointerUp(ring);
  expect(services.router.params.side).toBe('n2,n3');
  expect(button('n2 side B').getAttribute('aria-pressed')).toBe('true');
});

test('a fault that loses the quorum needs a confirmation in the dialog before it is sent', async () => {
  const services = show({ n3: { process: process('n3', killed) } });
  await fireEvent.click(button('n2'));
  expect(plan().getByText('No node reaches a quorum of 2: nothing can be written.')).toBeTruthy();
  await fireEvent.click(button(/^Apply/));
  expect(services.confirmation.asked?.confirm?.grade).toBe('dialog');
  expect(asked).toEqual([]);
});

test('arrow keys move between the cells of the matrix and skip the diagonal; only one cell is in the Tab order', async () => {
  show();
  const cells = screen.getAllByRole('button', { name: / to n\d: up/ });
  expect(cells.filter(({ tabIndex }) => tabIndex === 0)).toHaveLength(1);
  const first = button('n1 to n2: up');
  first.focus();
  await fireEvent.keyDown(first, { key: 'ArrowDown' });
  expect(document.activeElement).toBe(button('n3 to n2: up'));
  await fireEvent.keyDown(button('n3 to n2: up'), { key: 'ArrowLeft' });
  expect(document.activeElement).toBe(button('n3 to n1: up'));
});

test('a cell opens the editor of its link, which plans effect, amount and direction', async () => {
  const services = show();
  await fireEvent.click(button('n1 to n2: up'));
  await fireEvent.click(screen.getByRole('radio', { name: 'Loss' }));
  await fireEvent.input(screen.getByLabelText('Loss, %'), { target: { value: '35' } });
  await fireEvent.click(screen.getByRole('radio', { name: 'both ways' }));
  expect(plan().getByText('n1 ↔ n2 35 % lost')).toBeTruthy();
  expect(services.router.params).toMatchObject({ link: 'n1>n2', effect: 'loss:35', both: '1' });
  // A figure that no node would take is not taken over.
  await fireEvent.input(screen.getByLabelText('Loss, %'), { target: { value: '350' } });
  expect(services.router.params.effect).toBe('loss:35');
});

test('a new fault replaces the earlier one of its link after it is in force', async () => {
  show({ n1: { words: leading('n1', { faults: [fault(), fault({ id: 'f2', peer: 'n3' })] }) } });
  await fireEvent.click(button('n1 to n2: cut, cut'));
  await fireEvent.click(screen.getByRole('radio', { name: 'Delay' }));
  await fireEvent.click(button(/^Apply/));
  await eventually(() => expect(asked).toHaveLength(2));
  expect(asked.map(({ method, url }) => `${method} ${url}`)).toEqual([
    'POST http://localhost:8000/faults',
    'DELETE http://localhost:8000/faults/f1',
  ]);
});

test('healing one fault or all faults needs no confirmation', async () => {
  const services = show({ n1: { words: leading('n1', { faults: [fault()] }) } });
  await fireEvent.click(button('Heal n1 → n2 (cut)'));
  expect(asked.map(({ method, url }) => `${method} ${url}`)).toEqual([
    'DELETE http://localhost:8000/faults/f1',
  ]);
  await eventually(() => expect(screen.queryByText('Healing…')).toBeNull());
  renderWith(services, FaultStrip, {});
  await fireEvent.click(button('Heal all'));
  expect(asked.slice(1).map(({ method, url }) => `${method} ${url}`)).toEqual([
    'DELETE http://localhost:8000/faults',
    'DELETE http://localhost:8001/faults',
    'DELETE http://localhost:8002/faults',
  ]);
});

test('if no node allows faults, the page says why', async () => {
  const closed = { faults: null };
  show({
    n1: { words: leading('n1', closed) },
    n2: { words: status('n2', closed) },
    n3: { words: status('n3', closed) },
  });
  expect(screen.getByText(/Faults are switched off/)).toBeTruthy();
  await fireEvent.click(button('n1'));
  expect(button(/^Apply/).disabled).toBe(true);
});

test('if a node refuses a fault, the error is shown and the preview stays', async () => {
  const services = show();
  vi.stubGlobal('fetch', () => {
    const refusal = { code: 'bad-request', message: '64 faults last already.' };
    const body = { ...refusal, outcome: 'not-applied', retryable: false, leader: null };
    return Promise.resolve(Response.json(body, { status: 400 }));
  });
  await fireEvent.click(button('n1'));
  await fireEvent.click(button(/^Apply/));
  await eventually(() => expect(plan().getByText(/64 faults last already/)).toBeTruthy());
  expect(services.router.params.side).toBe('n1');
});
