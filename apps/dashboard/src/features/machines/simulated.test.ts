import { screen } from '@testing-library/svelte';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { renderWith, servicesSeeing } from '../../../test/services.js';
import { killed, process } from '../../../test/fixtures.js';
import { observed } from '../../../test/observed.js';
import { servicesWithRecording } from '../../../test/recording-services.js';
import { useBackend } from '../../api/backend.js';
import { realBackend } from '../../api/real-backend.js';
import Metrics from '../metrics/Metrics.svelte';
import NodePage from '../nodes/components/NodePage.svelte';

beforeEach(() => useBackend({ ...realBackend, isSimulated: true }));
afterEach(() => useBackend(realBackend));

const seen = { n1: { process: process('n1') }, n3: { process: process('n3', killed) } };
const faultsOf = (node: string) =>
  servicesSeeing(observed(seen))
    .actions.of(node)
    .map(({ id }) => id)
    .filter((id) => /clock|disk|power|torn/.test(id));

test('the machine of a simulated node can be disturbed, and its power cut only while it runs', () => {
  expect(faultsOf('n1')).toEqual(
    expect.arrayContaining(['clock-fast:n1', 'lose-disk:n1', 'power-cut:n1', 'torn-write:n1']),
  );
  expect(faultsOf('n3')).toContain('lose-disk:n3');
  expect(faultsOf('n3')).not.toContain('power-cut:n3');
  useBackend(realBackend);
  expect(faultsOf('n1')).toEqual([]);
});

test('losing a disk has the forecast of a wipe', () => {
  const forecast = (clusterId: string | null) =>
    servicesSeeing(
      observed({ n3: { process: process('n3', { ...killed, clusterId }) } }),
    ).actions.find('lose-disk:n1')?.confirm?.impact;
  expect(forecast('c1')).toContain('once they run and have a leader');
  expect(forecast(null)).toContain('the quorum is lost permanently');
});

test('a simulated node has no process log and no charts of its process', async () => {
  const services = servicesSeeing(observed(seen));
  renderWith(services, NodePage, { id: 'n1' });
  expect(screen.queryByText('Log output (times in UTC)')).toBeNull();
  renderWith(await servicesWithRecording(), Metrics, {});
  const charts = screen.getAllByRole('img').map((chart) => chart.getAttribute('aria-label'));
  expect(charts.some((name) => name?.startsWith('Fsync'))).toBe(true);
  expect(charts.filter((name) => /^(Memory|CPU|Event loop)/i.test(name ?? ''))).toEqual([]);
});
