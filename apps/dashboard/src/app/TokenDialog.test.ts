import { fireEvent, screen } from '@testing-library/svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { renderWith, servicesSeeing } from '../../test/services.js';
import { now, observed, observedHistory } from '../../test/observed.js';
import { nodeToken } from '../api/node-token.js';
import { ClusterListener } from '../state/cluster-listener.js';
import Overlays from './Overlays.svelte';
import TokenMenu from './TokenMenu.svelte';

beforeEach(() => void vi.spyOn(ClusterListener.prototype, 'start').mockReturnValue());
afterEach(() => nodeToken.keep(''));

test('the dialog opens when a node refuses the page, and keeps the entered token', async () => {
  renderWith(servicesSeeing(observed()), Overlays, {});
  nodeToken.refused(null, 'unauthorized');
  const field = await screen.findByLabelText('Token');
  await fireEvent.input(field, { target: { value: ' 3f9c ' } });
  await fireEvent.click(screen.getByRole('button', { name: 'Use this token' }));
  expect(nodeToken.value).toBe('3f9c');
  expect(screen.queryByLabelText('Token')).toBeNull();
});

test('a request that needs a higher role opens the dialog, which names that role', async () => {
  renderWith(servicesSeeing(observed()), Overlays, {});
  nodeToken.refused(null, 'needs-writer');
  expect(await screen.findByText('This needs a token with the role writer.')).toBeTruthy();
});

test('a dialog stays open when a selection of its text ends outside of it', async () => {
  const services = servicesSeeing(observed());
  services.access.ask();
  renderWith(services, Overlays, {});
  await fireEvent.pointerDown(await screen.findByLabelText('Token'));
  await fireEvent.click(screen.getByRole('dialog'));
  expect(services.access.isAsking).toBe(true);
  await fireEvent.pointerDown(screen.getByRole('dialog'));
  await fireEvent.click(screen.getByRole('dialog'));
  expect(services.access.isAsking).toBe(false);
});

test("the bar shows the token's role, which limits the actions until the token is forgotten", async () => {
  const services = servicesSeeing(observed());
  const { access, actions } = services;
  access.use('new');
  nodeToken.accepted('new', { name: null, role: 'writer', limits: null });
  nodeToken.accepted('earlier', { name: null, role: 'operator', limits: null });
  renderWith(services, TokenMenu, {});
  expect(screen.getByRole('button', { name: 'Role: writer' })).toBeTruthy();
  expect(actions.whyNot('writer')).toBeNull();
  expect(actions.find('remove:n2')?.unavailable).toBe('This needs a token with the role operator.');

  await fireEvent.click(screen.getByRole('button', { name: 'Forget token' }));
  expect([nodeToken.value, access.role]).toEqual([null, null]);
});

test.each([
  ['the bar shows no role for a token that was withdrawn', 5_000, 0],
  ['the bar keeps the role while some nodes accept the token', 0, 1],
])('%s', (_name, silentMs, roles) => {
  const services = servicesSeeing(observedHistory().viewAt(now + silentMs));
  services.access.use('old');
  nodeToken.accepted('old', { name: null, role: 'writer', limits: null });
  nodeToken.refused('old', 'unauthorized');
  renderWith(services, TokenMenu, {});
  expect(screen.queryAllByRole('button', { name: 'Role: writer' })).toHaveLength(roles);
});
