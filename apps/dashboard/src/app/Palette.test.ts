import { fireEvent, screen } from '@testing-library/svelte';
import { beforeEach, expect, test, vi } from 'vitest';
import { renderWith, servicesSeeing } from '../../test/services.js';
import { killed, leading, process } from '../../test/fixtures.js';
import { observed } from '../../test/observed.js';
import Palette from './Palette.svelte';

let services: ReturnType<typeof servicesSeeing>;

beforeEach(() => {
  services = servicesSeeing(observed({ n1: { words: leading('n1', { faults: [] }) } }));
  services.overlay.show('palette');
  renderWith(services, Palette, {});
});

const field = () => screen.getByRole('combobox');
const options = () => screen.getAllByRole('option').map((option) => option.firstChild?.textContent);
const chosen = () => screen.getByRole('option', { selected: true }).firstChild?.textContent;

async function type(value: string): Promise<void> {
  await fireEvent.input(field(), { target: { value } });
}

test('typing finds an action, the arrow keys select it, and Enter runs it', async () => {
  await type('goclu');
  expect(options()[0]).toBe('Go to Cluster');
  const go = vi.spyOn(services.router, 'go');
  await fireEvent.keyDown(field(), { key: 'Enter' });
  expect(go).toHaveBeenCalledWith('cluster');
  expect(services.overlay.open).toBeNull();
});

test('the field names the option that the arrow keys have selected', async () => {
  await type('kill');
  expect(chosen()).toBe('Kill n1');
  await fireEvent.keyDown(field(), { key: 'ArrowDown' });
  expect(chosen()).toBe('Kill n2');
  const option = screen.getByRole('option', { selected: true });
  expect(field().getAttribute('aria-activedescendant')).toBe(option.id);
});

const without = (id: string) => observed({ [id]: { process: process(id, killed) } });

test('the selection stays on its action when the rows move', async () => {
  await type('kill');
  await fireEvent.keyDown(field(), { key: 'ArrowDown' });
  services.see(without('n1'));
  expect(chosen()).toBe('Kill n2');
});

test.each([
  ['n1', []],
  ['n2', ['ArrowDown']],
])('nothing is selected once “Kill %s” is gone, and Enter does nothing', async (id, keys) => {
  await type('kill');
  for (const key of keys) await fireEvent.keyDown(field(), { key });
  services.see(without(id));
  expect(screen.queryByRole('option', { selected: true })).toBeNull();
  await fireEvent.keyDown(field(), { key: 'Enter' });
  expect(services.overlay.open).toBe('palette');
});

test('a dangerous action from the palette is confirmed in the dialog', async () => {
  await type('demote n2');
  await fireEvent.keyDown(field(), { key: 'Enter' });
  expect(services.confirmation.asked?.id).toBe('demote:n2');
});

test('the palette says when no action matches', async () => {
  await type('qqq');
  expect(screen.queryAllByRole('option')).toEqual([]);
  expect(screen.getByText('No matching action.')).toBeTruthy();
});

test('searching for “lab” finds the lab first', async () => {
  await type('lab');
  expect(chosen()).toBe('Open the Raft lab');
});

test.each([
  ['join', 'Join a node'],
  ['add', 'Join a node'],
  ['partition', 'Partition'],
  ['transfer', 'Transfer leadership to n2'],
  ['docs', 'Open the REST API docs'],
  ['help', 'Help and keyboard shortcuts'],
])('“%s” selects “%s”', async (query, name) => {
  await type(query);
  expect(chosen()).toBe(name);
});

test.each(['kn2', 'rem', 'stp', 'iso'])(
  'the loose match “%s” selects a disruptive action only with an arrow key',
  async (query) => {
    await type(query);
    await fireEvent.keyDown(field(), { key: 'Enter' });
    expect([services.confirmation.asked, services.overlay.open]).toEqual([null, 'palette']);
    await fireEvent.keyDown(field(), { key: 'ArrowDown' });
    expect(chosen()).toBe(options()[0]);
  },
);

test('one action joins a node, and no other action adds one', async () => {
  await type('a node');
  expect(options().filter((name) => /^(Add|Join) a node/.test(name ?? ''))).toEqual([
    'Join a node',
  ]);
});
