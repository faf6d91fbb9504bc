import { fireEvent, screen, within } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { afterEach, expect, test, vi } from 'vitest';
import { renderWith, servicesAt } from '../../../test/services.js';
import { leading } from '../../../test/fixtures.js';
import { now } from '../../../test/observed.js';
import { Recorded } from '../../../test/recorded.js';
import { servicesWithRecording } from '../../../test/recording-services.js';
import type { Services } from '../../app/services.js';
import TimeBar from './TimeBar.svelte';

afterEach(() => window.history.replaceState(null, '', '#/'));

function told(): Recorded {
  const story = new Recorded();
  for (const ms of [-600, -400, -200]) {
    story.event('n2', ms, 'role-changed', { role: 'follower', term: 3 });
  }
  return story.frame('n1', 0, leading());
}

function show(services: Services): Services {
  renderWith(services, TimeBar, {});
  return services;
}

const scrubber = () => screen.getByRole('slider', { name: 'Time shown' });
const press = (key: string, shiftKey = false) => fireEvent.keyDown(scrubber(), { key, shiftKey });

test('the time bar is shown on pages with a time range, and while a page shows the past', () => {
  window.location.hash = '#/nodes';
  const story = told();
  const services = servicesAt(story.history, now);
  services.playhead.live();
  show(services);
  expect(screen.queryByRole('slider')).toBeNull();
  services.playhead.seek(now - 100);
  flushSync();
  expect(scrubber()).toBeTruthy();
});

test('arrow keys step to the next event, with Shift by a second', async () => {
  const services = show(servicesAt(told().history, now - 300));
  await press('ArrowLeft');
  expect(services.playhead.time).toBe(now - 400);
  await press('ArrowRight');
  expect(services.playhead.time).toBe(now - 200);
  services.playhead.seek(now);
  await press('ArrowLeft', true);
  expect(services.playhead.time).toBe(now - 1_000);
});

test('Home goes to the first known time, End to the present', async () => {
  const services = show(servicesAt(told().history, now - 300));
  await press('Home');
  expect(services.playhead.time).toBe(now - 1_000);
  await press('End');
  expect(services.playhead.isLive).toBe(true);
});

test('the time bar starts with the history of the page, although the nodes report older metrics', () => {
  const services = servicesAt(new Recorded(undefined, 20_000).history, now);
  const bounds = { from: now - 20_000, to: now, live: true, metricsFrom: now - 480_000 };
  vi.spyOn(services.playhead, 'bounds').mockReturnValue(bounds);
  show(services);
  expect(scrubber().getAttribute('aria-valuemax')).toBe('20');
  expect(services.range.at(now).from).toBe(bounds.metricsFrom);
});

test('the time bar offers the way back to live only while it shows the past', async () => {
  const services = show(servicesAt(told().history, now - 300));
  await fireEvent.click(screen.getByRole('button', { name: 'Back to live' }));
  expect(services.playhead.isLive).toBe(true);
  expect(screen.queryByText(/live/i)).toBeNull();
});

test('the slider announces time, term and leader', () => {
  show(servicesAt(told().history, now - 300));
  expect(scrubber().getAttribute('aria-valuetext')).toMatch(
    /^\d\d:\d\d:\d\d\.\d{3}, term 3, n1 leads$/,
  );
});

test('play, pause and speed control the playhead', async () => {
  const services = show(servicesAt(told().history, now - 300));
  await fireEvent.click(screen.getByRole('button', { name: 'Play' }));
  services.playhead.advance(100);
  expect(services.playhead.time).toBe(now - 200);
  await fireEvent.change(screen.getByRole('combobox', { name: 'Speed' }), {
    target: { value: '0.1' },
  });
  await fireEvent.click(screen.getByRole('button', { name: 'Pause playback' }));
  services.playhead.advance(100);
  expect(services.playhead.time).toBe(now - 200);
});

test('a recording ends, and is never live', async () => {
  const services = show(await servicesWithRecording());
  const { to } = services.playhead.bounds();
  expect(services.cluster.view.leadership.leader).not.toBeNull();
  await press('End');
  expect([services.playhead.time, services.playhead.isLive]).toEqual([to, false]);
  services.playhead.play();
  services.playhead.advance(1_000);
  expect([services.playhead.time, services.playhead.playing]).toEqual([to, false]);
});

test('the time bar opens into a timeline, which names leaders, kills and down times', async () => {
  const services = show(await servicesWithRecording());
  await fireEvent.click(screen.getByRole('button', { name: 'Timeline' }));
  const lanes = within(
    await screen.findByRole('region', { name: 'Timeline' }, { timeout: 20_000 }),
  );
  const names = lanes.getAllByRole('img').map((one) => one.getAttribute('aria-label'));
  expect(names).toEqual(expect.arrayContaining(['n1 killed', 'n1 is down']));
  expect(names.join()).toMatch(/n[23] leads term/);
  expect(services.router.params.lanes).toBe('open');
});
