import { fireEvent, screen } from '@testing-library/svelte';
import { afterEach, expect, test, vi } from 'vitest';
import { eventually } from '../../../test/eventually.js';
import { FakeStore } from '../../../test/fake-store.js';
import { observed } from '../../../test/observed.js';
import { renderWith, servicesSeeing } from '../../../test/services.js';
import QuickWrite from './QuickWrite.svelte';

afterEach(() => vi.unstubAllGlobals());

/** Writes `new` over a key with a lease. */
async function write(beforeWrite?: (store: FakeStore) => unknown): Promise<FakeStore> {
  const store = new FakeStore();
  store.set('k', 'old', '?lease=7');
  vi.stubGlobal('fetch', (url: string, init: RequestInit) => {
    if (init.method === 'PUT') beforeWrite?.(store);
    return store.fetch(url, init);
  });
  renderWith(servicesSeeing(observed()), QuickWrite, {});
  await fireEvent.input(screen.getByLabelText('Key'), { target: { value: 'k' } });
  await fireEvent.input(screen.getByLabelText('Value'), { target: { value: 'new' } });
  await fireEvent.keyDown(screen.getByLabelText('Value'), { key: 'Enter' });
  return store;
}

test('a write and its undo keep the lease of the key', async () => {
  const store = await write();
  const undo = await screen.findByText('Undo');
  expect([store.get('k'), store.lifetimeOf('k')]).toEqual(['new', { lease: '7' }]);
  await fireEvent.click(undo);
  await eventually(() => expect(store.get('k')).toBe('old'));
  expect(store.lifetimeOf('k')).toEqual({ lease: '7' });
});

test('a write replaces only the value that was read before it', async () => {
  const store = await write((other) => other.set('k', 'theirs'));
  await screen.findByText(/changed in the meantime/);
  expect(store.get('k')).toBe('theirs');
});
