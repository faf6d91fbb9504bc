import { fireEvent, screen } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { SvelteMap } from 'svelte/reactivity';
import { expect, test, vi } from 'vitest';
import { renderWith, servicesSeeing } from '../../test/services.js';
import { killed, leading, process, status } from '../../test/fixtures.js';
import { observed } from '../../test/observed.js';
import { action } from '../actions/action.js';
import { press } from '../actions/perform.js';
import type { ClusterView } from '../history/cluster/cluster-view.js';
import type { Services } from '../app/services.js';
import ActionButton from './ActionButton.svelte';
import ConfirmDialog from './ConfirmDialog.svelte';

/** Presses an action that wants the dialog, and shows it. */
function ask(id: string, view: ClusterView): { services: Services; run: ReturnType<typeof vi.fn> } {
  const services = servicesSeeing(view);
  const run = vi.fn();
  const asked = { ...services.actions.find(id)!, run };
  services.actions.find = () => asked;
  press(asked, services.confirmation);
  expect(services.confirmation.asked).toBe(asked);
  renderWith(services, ConfirmDialog, { asked });
  return { services, run };
}

const button = (name: string) => screen.getByRole<HTMLButtonElement>('button', { name });

test('the dialog for a membership change compares the cluster before and after', () => {
  ask('demote:n1', observed());
  const row = screen.getByRole('row', { name: /Tolerated failures/ });
  expect([...row.children].map((cell) => cell.textContent)).toEqual([
    'Tolerated failures',
    '1',
    'none',
  ]);
});

test('the dialog for a forced election states the effect without a table, and needs one click', async () => {
  const { services, run } = ask('election:n2', observed());
  expect(screen.getByText(/n2 starts an election in a new term/)).toBeTruthy();
  expect(screen.queryByRole('table')).toBeNull();
  await fireEvent.click(button('Confirm election at n2'));
  expect(run).toHaveBeenCalledOnce();
  expect(services.confirmation.asked).toBeNull();
});

test('an action that loses the quorum needs the typed name of the node', async () => {
  const { run } = ask('kill:n2', observed({ n3: { process: process('n3', killed) } }));
  expect(button('Confirm kill n2').disabled).toBe(true);
  await fireEvent.input(screen.getByLabelText('Type n2 to confirm'), { target: { value: 'n3' } });
  expect(button('Confirm kill n2').disabled).toBe(true);
  await fireEvent.input(screen.getByLabelText('Type n2 to confirm'), { target: { value: 'n2' } });
  await fireEvent.click(button('Confirm kill n2'));
  expect(run).toHaveBeenCalledOnce();
});

test('a kill that would lose the quorum warns of that', () => {
  ask('kill:n2', observed({ n3: { process: process('n3', killed) } }));
  expect(screen.getByText(/the quorum is lost, and nothing can be written/)).toBeTruthy();
});

const isGone = () => screen.getByRole('alert').textContent.includes('no longer available');

test.each([
  ['wipe:n3', { n3: { process: process('n3', killed) } }, {}],
  ['election:n2', {}, { n1: { words: status('n1') }, n2: { words: leading('n2', { term: 4 }) } }],
])(
  'the dialog of %s drops its forecast and confirms nothing once that action is gone',
  async (id, before, after) => {
    const services = servicesSeeing(observed(before));
    const perform = vi.spyOn(services.nodeCommands, 'perform').mockResolvedValue();
    renderWith(services, ConfirmDialog, { asked: services.actions.find(id)! });
    const word = screen.queryByRole('textbox');
    if (word) await fireEvent.input(word, { target: { value: 'n3' } });
    services.see(observed(after));
    await fireEvent.submit(screen.getByTestId('confirmation'));
    expect(perform).not.toHaveBeenCalled();
    expect(isGone()).toBe(true);
    expect(document.querySelector('[data-field=impact]')).toBeNull();
  },
);

test('an open dialog gives the reason, and confirms nothing, once its action is disabled', async () => {
  const services = servicesSeeing(observed());
  const asked = { ...services.actions.find('demote:n1')!, run: vi.fn() };
  const offer = new SvelteMap([['now', asked]]);
  services.actions.find = () => offer.get('now')!;
  renderWith(services, ConfirmDialog, { asked });
  expect(button('Confirm demote n1').disabled).toBe(false);
  flushSync(() => offer.set('now', { ...asked, unavailable: 'n1 is the last voter.' }));
  await fireEvent.submit(screen.getByTestId('confirmation'));
  expect(asked.run).not.toHaveBeenCalled();
  expect(screen.getByText('n1 is the last voter.')).toBeTruthy();
});

test('the dialog of an action that only a button offers follows that button', async () => {
  const services = servicesSeeing(observed());
  const revoke = (impact: string, id = 'revoke:7') => {
    const confirm = { grade: 'dialog', name: 'Confirm', impact, whatIf: null, word: '' } as const;
    return action({ id, group: 'data', name: 'Revoke', confirm, run: vi.fn() });
  };
  const offer = new SvelteMap([['now', revoke('Deletes 1 key.')]]);
  const shown = renderWith(services, ActionButton, {
    get action() {
      return offer.get('now')!;
    },
  });
  await fireEvent.click(button('Revoke'));
  renderWith(services, ConfirmDialog, { asked: services.confirmation.asked! });
  flushSync(() => offer.set('now', revoke('Deletes 1 key.', 'revoke:8')));
  expect(isGone()).toBe(true);
  flushSync(() => offer.set('now', revoke('Deletes 2 keys.')));
  expect(screen.getByText('Deletes 2 keys.')).toBeTruthy();
  shown.unmount();
  flushSync();
  expect([isGone(), button('Confirm').disabled]).toEqual([true, true]);
});

test('cancelling does nothing', async () => {
  const { services, run } = ask('demote:n1', observed());
  await fireEvent.click(button('Cancel'));
  expect(run).not.toHaveBeenCalled();
  expect(services.confirmation.asked).toBeNull();
});

test.each([false, true])(
  'Remove deletes a local node only if its box is checked (%s)',
  async (isChecked) => {
    const services = servicesSeeing(observed());
    const change = vi.spyOn(services.membership, 'change').mockResolvedValue();
    renderWith(services, ConfirmDialog, { asked: services.actions.find('remove:n3')! });
    const box = screen.getByRole('checkbox', { name: 'Also stop n3 and delete its data' });
    if (isChecked) await fireEvent.click(box);
    await fireEvent.click(button('Confirm remove n3'));
    expect(change.mock.calls).toMatchObject([
      [{ id: 'n3' }, expect.any(Number), { deletesNode: isChecked }],
    ]);
  },
);
