import { fireEvent, screen } from '@testing-library/svelte';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { renderWith } from '../../../test/services.js';
import { servicesWithRecording } from '../../../test/recording-services.js';
import type { Services } from '../../app/services.js';
import Metrics from './Metrics.svelte';

let services: Services;

beforeEach(async () => {
  services = await servicesWithRecording();
  renderWith(services, Metrics, {});
});

afterEach(() => window.history.replaceState(null, '', '#/'));

test('each measure is a chart that says its figures in words', () => {
  const charts = screen.getAllByRole('img').map((chart) => chart.getAttribute('aria-label'));
  expect(charts).toHaveLength(8);
  expect(charts[0]).toMatch(/^Writes: Sum of all nodes [\d.–]+, at most [\d.–]+$/);
  expect(charts).toContainEqual(expect.stringMatching(/^Memory: Maximum of all nodes \d/));
});

test('a node gets a line of its own on request', async () => {
  await fireEvent.click(screen.getByRole('button', { name: 'n2' }));
  expect(screen.getAllByRole('img')[0]?.getAttribute('aria-label')).toMatch(
    /: Sum of all nodes [^;]*; n2 [^;]*$/,
  );
  expect(services.router.params.of).toBe('n2');
});

test('each chart names the kill, the time without a leader and the election that it marks', () => {
  const description = /n\d killed.*no leader for \d+ m?s.*n\d elected, term \d/;
  expect(screen.getAllByRole('img', { description })).toHaveLength(8);
});
