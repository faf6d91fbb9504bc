import { screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { killed, process } from '../../test/fixtures.js';
import { observed } from '../../test/observed.js';
import { renderWith, servicesSeeing } from '../../test/services.js';
import Help from './Help.svelte';

test('the help links to the REST API docs of a node that is up', () => {
  renderWith(servicesSeeing(observed({ n1: { process: process('n1', killed) } })), Help, {});
  const link = screen.getByRole('link', { name: 'REST API docs' });
  expect(link.getAttribute('href')).toBe('http://localhost:8001/docs');
});
