import { fireEvent, screen } from '@testing-library/svelte';
import { afterEach, expect, test, vi } from 'vitest';
import { renderWith, servicesSeeing } from '../../../test/services.js';
import { observed } from '../../../test/observed.js';
import { servicesWithRecording } from '../../../test/recording-services.js';
import { viewOf } from '../../history/cluster/cluster-view.js';
import RecordingBanner from './RecordingBanner.svelte';

afterEach(() => vi.unstubAllGlobals());

test('the banner of a recording shows its cluster and date, and a button back to the live cluster', async () => {
  const services = await servicesWithRecording();
  renderWith(services, RecordingBanner, {});
  expect(
    screen.getByText(/This is a recording of cluster [0-9a-f]{8}, made .*20\d\d/),
  ).toBeTruthy();
  expect(screen.getByText(/The output of the processes was left out/)).toBeTruthy();
  expect(services.actions.whyNot('operator')).toContain('The page shows a recording');
  await fireEvent.click(screen.getByRole('button', { name: 'Back to the live cluster' }));
  expect(screen.queryByText(/This is a recording/)).toBeNull();
  expect([services.playhead.isLive, services.actions.whyNot('operator')]).toEqual([true, null]);
});

test('a page that was not started opens no connection when it closes a recording or retries', async () => {
  vi.stubGlobal('fetch', vi.fn());
  const { cluster } = await servicesWithRecording();
  cluster.close();
  cluster.retry();
  expect(fetch).not.toHaveBeenCalled();
});

test('a file that is not a recording shows an error, and the page stays as it is', async () => {
  const services = servicesSeeing(observed());
  renderWith(services, RecordingBanner, {});
  await services.recordings.read(new Blob(['hello']));
  expect((await screen.findByRole('alert')).textContent).toContain('This file is not a recording.');
  expect(services.cluster.recording).toBeNull();
  await fireEvent.click(screen.getByRole('button', { name: 'Dismiss' }));
  expect(screen.queryByRole('alert')).toBeNull();
});

test('where no cluster answers, a recording is offered', () => {
  const disconnected = viewOf({
    supervisor: 'closed',
    observations: [],
    earlier: new Map(),
    at: 0,
  });
  renderWith(servicesSeeing(disconnected), RecordingBanner, {});
  expect(screen.getByText(/No cluster is responding/)).toBeTruthy();
  expect(screen.getByRole('button', { name: 'Open a recording' })).toBeTruthy();
});

test('a recording can be dropped anywhere on the page', async () => {
  const services = servicesSeeing(observed());
  const read = vi.spyOn(services.recordings, 'read').mockResolvedValue();
  renderWith(services, RecordingBanner, {});
  const file = new Blob(['x']);
  const dataTransfer = { types: ['Files'], files: [file] };
  const isLeftToBrowser = await fireEvent.dragOver(window, { dataTransfer });
  expect(isLeftToBrowser).toBe(false);
  await fireEvent.drop(window, { dataTransfer });
  expect(read).toHaveBeenCalledWith(file);
});
