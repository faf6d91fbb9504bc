import { eventually } from '@quorate/test-kit';
import { fireEvent, screen } from '@testing-library/svelte';
import { afterEach, expect, test, vi } from 'vitest';
import { FakeStore } from '../../../test/fake-store.js';
import { observed } from '../../../test/observed.js';
import { renderWith, servicesSeeing } from '../../../test/services.js';
import { nodeToken } from '../../api/node-token.js';
import QuickWrite from './QuickWrite.svelte';

afterEach(() => vi.unstubAllGlobals());

/** Shows the form for a key with a lease. */
async function form(): Promise<FakeStore> {
  const store = new FakeStore();
  store.set('k', 'old', '?lease=7');
  vi.stubGlobal('fetch', store.fetch);
  renderWith(servicesSeeing(observed()), QuickWrite, {});
  await fireEvent.input(screen.getByLabelText('Key'), { target: { value: 'k' } });
  return store;
}

async function read(): Promise<void> {
  await fireEvent.submit(screen.getByRole('form'));
  await screen.findByText('old');
}

async function write(value: string): Promise<void> {
  await fireEvent.input(screen.getByLabelText('Value'), { target: { value } });
  await fireEvent.keyDown(screen.getByLabelText('Value'), { key: 'Enter' });
}

test('writes and their undo keep the lease of the key, and replace what was shown without a question', async () => {
  const store = await form();
  await read();
  for (const value of ['first', 'second']) {
    await write(value);
    await eventually(() => expect(store.get('k')).toBe(value));
    await screen.findByText('Undo');
  }
  await fireEvent.click(screen.getByText('Undo'));
  await eventually(() => expect(store.get('k')).toBe('first'));
  expect(store.lifetimeOf('k')).toEqual({ lease: '7' });
});

test('a write names the entry that has written it', async () => {
  await form();
  await read();
  await write('new');
  await screen.findByText(/^Committed at index 2,/);
});

test('the result of a read names its key, also after another key was entered', async () => {
  await form();
  await read();
  await fireEvent.input(screen.getByLabelText('Key'), { target: { value: 'size' } });
  expect(screen.getByText('old').parentElement?.textContent).toMatch(/^\s*Read k\s+old\s/);
});

test('a write to a key that exists and was not read asks first, also if it is sent twice', async () => {
  const store = await form();
  for (const value of ['first', 'second']) {
    await write(value);
    await eventually(() => screen.getByText(value));
  }
  expect(store.get('k')).toBe('old');
  await fireEvent.click(screen.getByText('Overwrite'));
  await eventually(() => expect(store.get('k')).toBe('second'));
  expect(store.lifetimeOf('k')).toEqual({ lease: '7' });
});

test('Delete removes a key, and Undo restores it with its lease', async () => {
  const store = await form();
  await fireEvent.click(screen.getByText('Delete'));
  await screen.findByText(/^Committed at index 2,/);
  expect(store.get('k')).toBeFalsy();
  await fireEvent.click(screen.getByText('Undo'));
  await eventually(() => expect(store.get('k')).toBe('old'));
  expect(store.lifetimeOf('k')).toEqual({ lease: '7' });
});

test('Delete keeps a key that has changed since it was read', async () => {
  const store = await form();
  await read();
  store.set('k', 'theirs');
  await fireEvent.click(screen.getByText('Delete'));
  await screen.findByText(/changed in the meantime/);
  expect(store.get('k')).toBe('theirs');
});

test('Delete says that a key does not exist, and the key of a queue has a warning', async () => {
  await form();
  await fireEvent.input(screen.getByLabelText('Key'), { target: { value: 'queues/a/v1/bell' } });
  expect(screen.queryByRole('link', { name: 'Jobs' })).not.toBeNull();
  await fireEvent.click(screen.getByText('Delete'));
  const result = await screen.findByText(/There is no such key/);
  expect(result.parentElement?.textContent).toContain('Delete queues/a/v1/bell');
});

/** Holds back all requests to the first node that gets one, until the returned function is called. */
function delayFirstNode(store: FakeStore): () => void {
  let release!: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));
  let slow: string | undefined;
  vi.stubGlobal('fetch', async (url: string, init: RequestInit) => {
    const [node] = url.split('/kv');
    if (node === (slow ??= node)) await released;
    return store.fetch(url, init);
  });
  return release;
}

const click = async (label: string) => fireEvent.click(await screen.findByText(label));
const writesTo = (store: FakeStore) => store.asked.filter((one) => one === 'PUT k').length;

test.each([
  ['a write', () => write('first'), { lease: '7' }],
  ['Delete', () => click('Delete'), {}],
  ['Undo', () => click('Undo'), { lease: '7' }],
])('a write that is entered while %s is pending applies after it', async (_, change, lifetime) => {
  const store = await form();
  await read();
  await write('mine');
  await screen.findByText('Undo');
  const release = delayFirstNode(store);
  await change();
  await write('last');
  release();
  await screen.findByText(/^Committed at index 4,/);
  expect([store.get('k'), store.lifetimeOf('k')]).toEqual(['last', lifetime]);
});

test('a write that is entered while Overwrite is pending applies after it', async () => {
  const store = await form();
  await write('first');
  await eventually(() => screen.getByText('Overwrite'));
  const release = delayFirstNode(store);
  await click('Overwrite');
  await write('last');
  release();
  await eventually(() => expect(store.get('k')).toBe('last'));
});

test('a second Delete keeps the Undo of the first', async () => {
  const store = await form();
  const release = delayFirstNode(store);
  await click('Delete');
  await click('Delete');
  release();
  await eventually(() => expect(store.asked).toEqual(['GET k', 'GET k', 'DELETE k', 'GET k']));
  await click('Undo');
  await eventually(() => expect(store.get('k')).toBe('old'));
});

test("a waiting write does not replace another client's value that Delete has read", async () => {
  const store = await form();
  await read();
  const release = delayFirstNode(store);
  await click('Delete');
  await write('mine');
  store.set('k', 'theirs');
  release();
  await eventually(() => screen.getByText('Overwrite'));
  expect(store.get('k')).toBe('theirs');
});

test('a write at another node neither waits for those at an isolated leader, nor is replaced by them', async () => {
  const store = await form();
  await read();
  const release = delayFirstNode(store);
  await write('first');
  await write('second');
  await fireEvent.change(screen.getByLabelText('Send to'), { target: { value: 'n2' } });
  await write('elsewhere');
  await screen.findByText(/^Committed at index 2,/);
  release();
  await eventually(() => expect(writesTo(store)).toBe(3));
  expect(store.get('k')).toBe('elsewhere');
});

test('a held Enter key writes once', async () => {
  const store = await form();
  await read();
  await write('first');
  await fireEvent.keyDown(screen.getByLabelText('Value'), { key: 'Enter', repeat: true });
  await write('last');
  await eventually(() => expect(store.get('k')).toBe('last'));
  expect(writesTo(store)).toBe(2);
});

const sendTo = (value: string) =>
  fireEvent.change(screen.getByLabelText('Send to'), { target: { value } });

test('the fields and the target survive while the form is hidden', async () => {
  const services = servicesSeeing(observed());
  const { unmount } = renderWith(services, QuickWrite, {});
  const fields = { Key: 'colour', Value: 'red', 'Send to': 'n2', 'Read consistency': 'local' };
  for (const [label, value] of Object.entries(fields)) {
    await fireEvent.input(screen.getByLabelText(label), { target: { value } });
    await fireEvent.change(screen.getByLabelText(label));
  }
  unmount();
  renderWith(services, QuickWrite, {});
  for (const [label, value] of Object.entries(fields)) {
    expect(screen.getByLabelText(label)).toHaveProperty('value', value);
  }
});

test('a result names its node, and the leader can be chosen again', async () => {
  await form();
  await sendTo('n2');
  await read();
  await screen.findByText(/Read from n2/);
  await write('first');
  await screen.findByText('Committed at index 2, via n2.');
  await sendTo(screen.getByText<HTMLOptionElement>('the leader (n1)').value);
  await write('second');
  await screen.findByText('Committed at index 3, via n1.');
});

test('Undo goes back one write at a time, and Redo forward', async () => {
  const store = await form();
  await read();
  for (const value of ['first', 'second']) await write(value);
  await screen.findByText(/^Committed at index 3,/);
  for (const [at, [label, value]] of (
    [
      ['Undo', 'first'],
      ['Undo', 'old'],
      ['Redo', 'first'],
    ] as const
  ).entries()) {
    await click(label);
    await screen.findByText(`Committed at index ${4 + at}, via n1.`);
    expect(store.get('k')).toBe(value);
  }
});

test('a Delete whose response is lost says so, and Retry leads to its Undo', async () => {
  const store = await form();
  store.loses = 'response';
  await click('Delete');
  await screen.findByText(/may have taken effect/);
  await click('Retry');
  await click('Undo');
  await eventually(() => expect(store.get('k')).toBe('old'));
});

test('the curl command has a placeholder for the token, if the nodes need one', async () => {
  const writeText = vi.fn();
  vi.stubGlobal('navigator', { clipboard: { writeText } });
  await form();
  await read();
  await write('new');
  await screen.findByText('Undo');
  const copy = screen.getByText('curl');
  await fireEvent.click(copy);
  nodeToken.accepted(null, { name: 'team', role: 'writer', limits: null });
  await fireEvent.click(copy);
  expect(writeText.mock.calls.flat()).toEqual([
    expect.not.stringContaining('Authorization'),
    expect.stringContaining('-H "Authorization: Bearer $QUORATE_TOKEN"'),
  ]);
});
