import { fireEvent, screen } from '@testing-library/svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { renderWith, servicesSeeing } from '../../../test/services.js';
import { eventually } from '../../../test/eventually.js';
import { now, observed } from '../../../test/observed.js';
import KeyPanel from './KeyPanel.svelte';

/** Requests that no answer was given to yet. */
let open: { url: string; init: RequestInit; answer: (response: Response) => void }[] = [];

beforeEach(() => {
  open = [];
  // What the page shows is of this moment.
  vi.spyOn(performance, 'now').mockReturnValue(now - performance.timeOrigin);
  vi.stubGlobal(
    'fetch',
    (url: string, init: RequestInit) =>
      new Promise<Response>((answer) => open.push({ url, init, answer })),
  );
  renderWith(servicesSeeing(observed()), KeyPanel, {});
});

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

const button = (name: string) => screen.getByRole<HTMLButtonElement>('button', { name });
const missing = () =>
  Response.json(
    {
      code: 'key-not-found',
      message: 'There is no key.',
      outcome: 'not-applied',
      retryable: false,
      leader: null,
    },
    { status: 404 },
  );
/** The stages of a write that are shown as reached. */
const stages = () =>
  [...exchange().querySelectorAll<HTMLElement>('[data-done="true"]')].map(
    ({ dataset }) => dataset.step,
  );
const exchange = () => screen.getByTestId('exchange');

async function fill(key: string, value = ''): Promise<void> {
  await fireEvent.input(screen.getByLabelText('Key'), { target: { value: key } });
  await fireEvent.input(screen.getByLabelText('Value'), { target: { value } });
}

/** Clicks Set and answers the read before the write. Only the write stays in `open`. */
async function set(before = missing()): Promise<void> {
  const count = open.length + 1;
  await fireEvent.click(button('Set'));
  await eventually(() => expect(open).toHaveLength(count));
  open.pop()!.answer(before);
  await eventually(() => expect(open).toHaveLength(count));
}

async function choose(label: string, value: string): Promise<void> {
  await fireEvent.change(screen.getByLabelText(label), { target: { value } });
}

test('requests need a key', async () => {
  expect(button('Set').disabled).toBe(true);
  await fill('k');
  expect(button('Set').disabled).toBe(false);
});

test('a write is pending until the node answers with its index', async () => {
  await fill('k', 'v');
  await set();
  expect(stages()).toEqual(['requested']);
  expect(exchange().textContent).not.toContain('Written');
  expect(open[0]).toMatchObject({
    url: 'http://localhost:8000/kv/k',
    init: { method: 'PUT', body: 'v' },
  });
  open[0]!.answer(Response.json({ index: 12, term: 3 }));
  await screen.findByText('Written at index 12, term 3.');
  expect(stages()).toEqual(['requested', 'accepted', 'committed']);
});

test('each write has a unique name for the traces', async () => {
  await fill('k', 'v');
  await set();
  await set();
  const names = open.map(({ init }) => new Headers(init.headers).get('quorate-trace'));
  expect(names[0]).toMatch(/^page-/);
  expect(names[1]).not.toBe(names[0]);
});

test('requests use the selected node and consistency', async () => {
  await choose('Read from', 'n3');
  await choose('Consistency', 'local');
  await fill('k');
  await fireEvent.click(button('Get'));
  expect(open[0]?.url).toBe('http://localhost:8002/kv/k?consistency=local');
  open[0]!.answer(new Response('hello', { headers: { 'quorate-index': '7' } }));
  await screen.findByText('hello');
  expect(exchange().textContent).toContain('Written by index 7.');
});

test('a missing key is a normal answer, not an error', async () => {
  await fill('k');
  await fireEvent.click(button('Get'));
  open[0]!.answer(missing());
  await screen.findByText('There is no such key.');
  expect(exchange().dataset.state).toBe('answered');
});

test('binary values are not shown as text', async () => {
  await fill('k');
  await fireEvent.click(button('Get'));
  open[0]!.answer(new Response(Uint8Array.of(0xff, 0xfe)));
  await screen.findByText('2 bytes, not text');
});

test('an error says whether the write may have taken effect', async () => {
  await fill('k', 'v');
  await set();
  open[0]!.answer(
    Response.json(
      {
        code: 'deadline',
        message: 'No quorum answered within 5 s.',
        outcome: 'unknown',
        retryable: true,
        leader: null,
      },
      { status: 504 },
    ),
  );
  await screen.findByText(/This may have taken effect\. Check before retrying\./);
  expect(exchange().dataset.state).toBe('failed');
});

test('the request can be copied as a curl command', async () => {
  const writeText = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
  await fill('a b', 'v');
  await set();
  await fireEvent.click(button('Copy as curl'));
  expect(writeText).toHaveBeenCalledWith(
    `curl -X PUT --data-binary 'v' 'http://localhost:8000/kv/a%20b'`,
  );
});

test('a write replaces only the value that was read before it', async () => {
  await fill('k', 'new');
  await set(new Response('old', { headers: { 'quorate-index': '7' } }));
  expect(new Headers(open[0]!.init.headers).get('if-match')).toBe('"7"');
});

test('a first click on Remove does not confirm the removal of another key', async () => {
  await fill('a');
  await fireEvent.click(button('Remove'));
  await fill('b');
  await fireEvent.click(button('Remove'));
  expect(button('Confirm delete b')).toBeDefined();
  expect(open).toEqual([]);
});
