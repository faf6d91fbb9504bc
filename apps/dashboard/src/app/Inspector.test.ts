import { fireEvent, screen } from '@testing-library/svelte';
import { afterEach, expect, test } from 'vitest';
import { renderWith, servicesSeeing } from '../../test/services.js';
import { observed } from '../../test/observed.js';
import Inspector from './Inspector.svelte';

afterEach(() => window.history.replaceState(null, '', '#/'));

test('a parameter of the address opens the inspector; Esc removes only this parameter', async () => {
  const services = servicesSeeing(observed());
  renderWith(services, Inspector, {});
  expect(screen.queryByRole('complementary')).toBeNull();
  services.router.set({ entry: 'n1:7', node: 'n1' });
  await screen.findByRole('complementary', { name: 'Entry' });
  await fireEvent.keyDown(document, { key: 'Escape' });
  expect(screen.queryByRole('complementary')).toBeNull();
  expect(services.router.params).toEqual({ node: 'n1' });
});
