import { fireEvent, screen, within } from '@testing-library/svelte';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { renderWith } from '../../../test/services.js';
import { servicesWithRecording } from '../../../test/recording-services.js';
import type { Services } from '../../app/services.js';
import { timelineOf } from '../../history/timeline/timeline.js';
import Timeline from './Timeline.svelte';

let services: Services;
let leader: string;
let killed: string;

beforeEach(async () => {
  services = await servicesWithRecording();
  const { elections, processEvents } = timelineOf(services.cluster.history);
  leader = elections.findLast(({ outcome }) => outcome === 'won')?.candidate ?? '';
  killed = processEvents.findLast(({ what }) => what === 'killed')?.node ?? '';
  renderWith(services, Timeline, {});
});

afterEach(() => window.history.replaceState(null, '', '#/'));

const region = (name: string) => screen.getByRole('region', { name });

test('an election shows candidate, trigger and result; opened, it shows every vote', async () => {
  const table = within(screen.getByRole('table'));
  const rows = table.getAllByRole('row', { name: /elected/ });
  const row = rows.find(({ textContent }) => !textContent.includes('not elected'))!;
  expect(row.textContent).toContain(leader);
  expect(row.textContent).toContain(`${killed} closed its connection`);
  expect(row.textContent).toMatch(/2 votes, 2 needed/);
  await fireEvent.click(within(row).getByRole('button', { name: /^Votes for/ }));
  expect(table.getByText(/^Pre-vote for term/)).toBeTruthy();
  expect(table.getByText(/^Vote of term/)).toBeTruthy();
  expect(table.getAllByText(/granted/).length).toBeGreaterThanOrEqual(4);
});

test('each event links to the Cluster page at its time', () => {
  const link = within(screen.getByRole('table')).getAllByRole('link')[0]!;
  expect(link.getAttribute('href')).toMatch(/^#\/cluster\?t=\d+/);
});

test('the selected kind of events is stored in the address', async () => {
  const list = () => within(region('What happens')).getAllByRole('listitem');
  const before = list().length;
  await fireEvent.click(screen.getByRole('button', { name: 'Processes' }));
  expect(services.router.params.kinds).toBe('process');
  expect(list().length).toBeLessThan(before);
  expect(
    list()
      .map((row) => row.textContent)
      .join(),
  ).toContain(`${killed} was killed.`);
  await fireEvent.click(screen.getByRole('button', { name: 'Processes' }));
  expect(list()).toHaveLength(before);
});

test('a change of leader shows the duration of each phase', () => {
  const figures = within(region('Changes of leader'));
  expect(figures.getByText(/n\d won term \d+ after n\d/)).toBeTruthy();
  for (const part of ['Detection', 'Election', 'First commit', 'Total']) {
    const figure = figures.getByText(part).nextElementSibling;
    expect(figure?.textContent).toMatch(/^[\d.]+ (ms|s)$/);
  }
});

test('the lanes describe leaders and down times in words', () => {
  const lanes = within(region('Leaders by node'));
  const names = lanes.getAllByRole('img').map((one) => one.getAttribute('aria-label'));
  expect(names).toContain(`${killed} is down`);
  expect(names.some((name) => name?.startsWith(`${leader} leads term`))).toBe(true);
});
