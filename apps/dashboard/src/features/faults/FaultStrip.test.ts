import { fireEvent, screen } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { expect, onTestFinished, test, vi } from 'vitest';
import { renderWith, servicesSeeing } from '../../../test/services.js';
import { fault, leading, process, status } from '../../../test/fixtures.js';
import { now, observed } from '../../../test/observed.js';
import FaultStrip from './FaultStrip.svelte';

test('the strip shows the faults, their owners, and when the first one heals', () => {
  window.location.hash = '#/data';
  const faults = [fault({ leftMs: 30_100 }), fault({ id: 'f2', peer: 'n3', leftMs: 12_000 })];
  const view = observed({ n1: { words: leading('n1', { faults }) } });
  renderWith(servicesSeeing(view), FaultStrip, {});
  const strip = screen.getByTestId('fault-strip');
  expect(strip.textContent).toContain('n1 is cut off from n2 and n3.');
  expect(strip.textContent).toContain('by ann');
  expect(strip.textContent).toContain('the first heals in 12 s');
});

test('while the page shows the past, the strip shows the present faults and can heal them', () => {
  const words = leading('n1', { faults: [fault()] });
  const services = servicesSeeing(observed({ n1: { words } }));
  renderWith(services, FaultStrip, {});
  const strip = screen.getByTestId('fault-strip');
  expect(strip.textContent).not.toContain('active now');
  services.playhead.seek(now - 5_000);
  flushSync();
  expect(strip.textContent).toContain(
    'These faults are active now; the page below shows the past.',
  );
  expect(screen.getByRole<HTMLButtonElement>('button', { name: 'Heal all' }).disabled).toBe(false);
});

test('“Heal all” heals the running nodes, and names a paused node whose faults remain', async () => {
  const fetch = vi.fn((_url: string) => Promise.resolve(Response.json({})));
  vi.stubGlobal('fetch', fetch);
  onTestFinished(() => void vi.unstubAllGlobals());
  const n3 = {
    process: process('n3', { state: 'paused' }),
    words: status('n3', { faults: [fault()] }),
  };
  const view = observed({ n1: { words: leading('n1', { faults: [fault()] }) }, n3 });
  renderWith(servicesSeeing(view), FaultStrip, {});
  await fireEvent.click(screen.getByRole('button', { name: 'Heal all' }));
  expect((await screen.findByRole('alert')).textContent).toContain(
    'n3 is paused, so its faults remain',
  );
  expect(fetch.mock.calls).toMatchObject([[expect.stringMatching(/(8000|n1)\/faults/), {}]]);
});

test('without faults, there is no strip', () => {
  renderWith(servicesSeeing(observed()), FaultStrip, {});
  expect(screen.queryByTestId('fault-strip')).toBeNull();
});
