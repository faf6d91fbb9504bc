import { fireEvent, screen, within } from '@testing-library/svelte';
import { expect, test, vi } from 'vitest';
import { renderWith, servicesSeeing } from '../../test/services.js';
import { killed, process } from '../../test/fixtures.js';
import { observed } from '../../test/observed.js';
import ActionMenu from './ActionMenu.svelte';

function show(node: string, view = observed()) {
  const services = servicesSeeing(view);
  const actions = services.actions.of(node);
  renderWith(services, ActionMenu, { actions, name: 'Actions' });
  const menu = screen.getByRole('group', { name: 'Actions' });
  const closed = () => fireEvent(menu, Object.assign(new Event('toggle'), { newState: 'closed' }));
  const click = (name: string) => fireEvent.click(within(menu).getByRole('button', { name }));
  return { services, menu, click, closed };
}

test('closing the menu cancels the first click on an action', async () => {
  const { services, click, closed } = show('n2');
  await click('Kill n2');
  expect(services.confirmation.isArmed('kill:n2')).toBe(true);
  await closed();
  expect(services.confirmation.isArmed('kill:n2')).toBe(false);
});

test('a confirmation dialog that opens from the menu stays open when the menu closes', async () => {
  const { services, click, closed } = show('n1');
  await click('Kill n1');
  await closed();
  expect(services.confirmation.asked?.id).toBe('kill:n1');
});

test('the menu closes when an action has run, because another one is then at its place', async () => {
  const { services, menu, click } = show(
    'n3',
    observed({ n3: { process: process('n3', killed) } }),
  );
  vi.spyOn(services.nodeCommands, 'perform').mockResolvedValue();
  const close = vi.spyOn(menu, 'hidePopover');
  await click('Start n3');
  expect(close).toHaveBeenCalledOnce();
});

test('the menu stays open while an action waits for its second click', async () => {
  const { menu, click } = show('n2');
  const close = vi.spyOn(menu, 'hidePopover');
  await click('Kill n2');
  expect(close).not.toHaveBeenCalled();
});
