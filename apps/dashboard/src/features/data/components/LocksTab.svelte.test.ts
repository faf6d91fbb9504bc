import type { LockList } from '@quorate/contract';
import { until } from '@quorate/test-kit';
import { fireEvent, screen } from '@testing-library/svelte';
import { expect, onTestFinished, test, vi } from 'vitest';
import { FakeStore } from '../../../../test/fake-store.js';
import { observed } from '../../../../test/observed.js';
import { renderWith, servicesSeeing } from '../../../../test/services.js';
import Data from '../Data.svelte';

const holder = { request: 1, value: '', encoding: 'utf8', waiters: 0 } as const;
const locks: LockList = {
  items: [
    { ...holder, queue: [], name: 'backup', token: 17, lease: 5 },
    { ...holder, queue: [], name: 'report', token: 42, lease: 6 },
  ],
  next: null,
};

test('Release sends the token that its row shows, and says so if the lock has another holder by then', async () => {
  const store = new FakeStore();
  let release: URL | undefined;
  vi.stubGlobal('fetch', (input: string, init: RequestInit) => {
    const url = new URL(input);
    if (url.pathname === '/locks') return Promise.resolve(Response.json(locks));
    if (init.method !== 'DELETE') return store.fetch(input, init);
    release = url;
    return Promise.resolve(Response.json({ index: 50, term: 1, existed: false }));
  });
  window.location.hash = '#/data/locks';
  onTestFinished(() => {
    vi.unstubAllGlobals();
    window.location.hash = '';
  });
  const services = servicesSeeing(observed());
  renderWith(services, Data, {});

  const button = await screen.findByRole('button', { name: 'Release report' });
  expect(button.closest('tr')?.querySelector('[data-field=token]')?.textContent).toBe('42');
  await fireEvent.click(button);
  services.confirmation.asked?.run();

  const { href, searchParams } = await until('the page sends the request', () => release);
  expect(href).toContain('report');
  expect(searchParams.get('token')).toBe('42');
  await screen.findByText('That holder no longer had report. Nothing was changed.');
});
