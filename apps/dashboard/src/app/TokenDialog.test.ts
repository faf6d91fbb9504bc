import { fireEvent, screen } from '@testing-library/svelte';
import { expect, onTestFinished, test } from 'vitest';
import { renderWith, servicesSeeing } from '../../test/services.js';
import { observed } from '../../test/observed.js';
import { nodeToken } from '../api/node-token.js';
import Overlays from './Overlays.svelte';

test('the dialog opens when a node refuses the page, and keeps the entered token', async () => {
  onTestFinished(() => nodeToken.keep(''));
  renderWith(servicesSeeing(observed()), Overlays, {});
  nodeToken.refused(null);
  const field = await screen.findByLabelText('Token');
  await fireEvent.input(field, { target: { value: ' 3f9c ' } });
  await fireEvent.click(screen.getByRole('button', { name: 'Use this token' }));
  expect(nodeToken.value).toBe('3f9c');
  expect(screen.queryByLabelText('Token')).toBeNull();
});
