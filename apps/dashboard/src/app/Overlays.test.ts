import { fireEvent, screen } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { expect, test } from 'vitest';
import { observed } from '../../test/observed.js';
import { renderWith, servicesSeeing } from '../../test/services.js';
import Overlays from './Overlays.svelte';

test('text that is typed while the palette loads is in its field, and only once', async () => {
  const services = servicesSeeing(observed({}));
  const field = () => screen.findByRole<HTMLInputElement>('combobox');
  renderWith(services, Overlays, {});
  services.overlay.show('palette');
  const presses = [{ key: 'k', ctrlKey: true }, { key: 'j' }, { key: 'Shift' }, { key: 'o' }];
  for (const press of presses) {
    document.body.dispatchEvent(new KeyboardEvent('keydown', { ...press, bubbles: true }));
  }
  expect((await field()).value).toBe('jo');
  const reachesField = await fireEvent.keyDown(await field(), { key: 'i' });
  expect(reachesField).toBe(true);
  flushSync(services.overlay.close);
  services.overlay.show('palette');
  expect((await field()).value).toBe('');
});
