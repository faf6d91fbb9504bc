import { fireEvent, screen, within } from '@testing-library/svelte';
import { expect, test, vi } from 'vitest';
import { renderWith, servicesSeeing } from '../../test/services.js';
import { blank, killed, process } from '../../test/fixtures.js';
import { observed } from '../../test/observed.js';
import NodeActions from './NodeActions.svelte';

function show(node: string, view = observed()) {
  const services = servicesSeeing(view);
  renderWith(services, NodeActions, { node });
  const menu = screen.getByRole('group', { name: `More actions on ${node}` });
  const closed = () => fireEvent(menu, Object.assign(new Event('toggle'), { newState: 'closed' }));
  const click = (name: string) => fireEvent.click(within(menu).getByRole('button', { name }));
  return { services, menu, click, closed };
}

const withStoppedBlankNode = () =>
  observed({ n4: { words: blank('n4'), process: process('n4', killed) } });

test('closing the menu cancels the first click on an action', async () => {
  const { services, click, closed } = show('n4', withStoppedBlankNode());
  await click('Wipe n4');
  expect(services.confirmation.isArmed('wipe:n4')).toBe(true);
  await closed();
  expect(services.confirmation.isArmed('wipe:n4')).toBe(false);
});

test('a confirmation dialog that opens from the menu stays open when the menu closes', async () => {
  const { services, click, closed } = show('n1');
  await click('Demote n1');
  await closed();
  expect(services.confirmation.asked?.id).toBe('demote:n1');
});

test('the menu closes when an action has run, because another one is then at its place', async () => {
  const { services, menu, click } = show('n3');
  vi.spyOn(services.nodeCommands, 'perform').mockResolvedValue();
  const close = vi.spyOn(menu, 'hidePopover');
  await click('Take a snapshot on n3');
  expect(close).toHaveBeenCalledOnce();
});

test('the menu stays open while an action waits for its second click', async () => {
  const { menu, click } = show('n4', withStoppedBlankNode());
  const close = vi.spyOn(menu, 'hidePopover');
  await click('Wipe n4');
  expect(close).not.toHaveBeenCalled();
});

const labels = (selector: string) =>
  [...document.querySelectorAll(selector)].map((button) => button.textContent.trim());

test.each([
  ['running', {}, ['Kill', 'Restart', 'Pause', 'Transfer leadership']],
  ['killed', { process: process('n3', killed) }, ['Start']],
  ['blank', { words: blank('n3') }, ['Join', 'Kill', 'Restart', 'Pause']],
])(
  'a %s node has its most useful actions as buttons, and all others in the menu',
  (_, n3, main) => {
    const { services, menu } = show('n3', observed({ n3 }));
    expect(labels('.buttons > button:not([popovertarget])')).toEqual(main);
    expect(within(menu).getAllByRole('button')).toHaveLength(
      services.actions.of('n3').length - main.length,
    );
  },
);

test('only actions that lose data or a member are red', () => {
  show('n3', observed({ n3: { process: process('n3', killed) } }));
  expect(labels('.loss')).toEqual(['Wipe', 'Remove']);
});
