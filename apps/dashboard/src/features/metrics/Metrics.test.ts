import { fireEvent, screen, within } from '@testing-library/svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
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
  expect(charts).toHaveLength(23);
  expect(charts[0]).toMatch(/^Size in the quota: Cluster [\d.–]+, at most [\d.–]+$/);
  expect(charts).toContainEqual(expect.stringMatching(/^Memory: Highest of all nodes \d/));
});

test('the figures can be shown as a table, and the address keeps that choice', async () => {
  await fireEvent.click(screen.getByRole('button', { name: 'Table' }));
  expect(services.router.params.as).toBe('table');
  expect(screen.queryAllByRole('img')).toEqual([]);
  const rows = within(screen.getByRole('table')).getAllByRole('row');
  expect(rows).toHaveLength(1 + 23);
});

test('a node gets a line of its own on request', async () => {
  await fireEvent.click(screen.getByRole('button', { name: 'n2' }));
  expect(screen.getAllByRole('img')[0]?.getAttribute('aria-label')).toMatch(
    /: Cluster [^;]*; n2 [^;]*$/,
  );
  expect(services.router.params.of).toBe('n2');
});

test('the figures are saved as CSV', async () => {
  let saved: Blob | null = null;
  vi.spyOn(URL, 'createObjectURL').mockImplementation((file) => {
    saved = file as Blob;
    return 'blob:x';
  });
  await fireEvent.click(screen.getByRole('button', { name: 'Save as CSV' }));
  const [head, first] = (await saved!.text()).split('\r\n');
  expect(head).toMatch(/^time,size \(cluster\),size n1,size n2,size n3,keys /);
  expect(first).toMatch(/^20\d\d-\d\d-\d\dT/);
});
