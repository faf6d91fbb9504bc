import { fireEvent, screen, within } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { renderWith, servicesSeeing } from '../../test/services.js';
import { observed } from '../../test/observed.js';
import { Preferences, type SettingsStorage } from '../state/preferences.svelte.js';
import Settings from './Settings.svelte';

function storage(kept: Record<string, string>): SettingsStorage {
  const items = new Map(Object.entries(kept));
  return {
    getItem: (name) => items.get(name) ?? null,
    setItem: (name, value) => void items.set(name, value),
  };
}

test('settings take effect at once', async () => {
  const services = servicesSeeing(observed());
  renderWith(services, Settings, {});
  const colours = within(screen.getByRole('group', { name: 'Colours' }));
  await fireEvent.click(colours.getByRole('radio', { name: 'High contrast' }));
  await fireEvent.click(screen.getByRole('radio', { name: 'Reduced' }));
  expect(services.appearance.attributes).toMatchObject({ contrast: 'more', motion: 'reduced' });
});

test('settings are restored at the next visit, and invalid ones are ignored', () => {
  const kept = storage({ 'quorate.motion': 'reduced', 'quorate.theme': 'pink' });
  const before = new Preferences(kept);
  expect(before.chosen).toMatchObject({ motion: 'reduced', theme: 'system' });
  before.choose('density', 'compact');
  const after = new Preferences(kept);
  expect(after.chosen.density).toBe('compact');
});
