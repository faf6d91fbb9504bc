import { fireEvent, screen } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { expect, test } from 'vitest';
import { recordedElection } from '../../../test/recorded-election.js';
import { renderWith, servicesAt } from '../../../test/services.js';
import Verdict from '../cluster/components/Verdict.svelte';
import EventFeed from '../events/EventFeed.svelte';

async function startReplay(name: string | RegExp = 'Replay the election') {
  const { history, header } = await recordedElection();
  const services = servicesAt(history, header.to);
  renderWith(services, Verdict, {});
  renderWith(services, EventFeed, {});
  await fireEvent.click(screen.getByRole('button', { name }));
  await screen.findByRole('region', { name: 'Replay' }, { timeout: 60_000 });
  return services.playhead;
}

const currentStep = () => screen.queryByRole('listitem', { current: 'step' })?.textContent;

test.each([['Replay the election'], [/^Replay the election of term \d$/]])(
  '%s shows each step for the same time, and returns to live after about ten seconds',
  async (name) => {
    const playhead = await startReplay(name);
    const seen: (string | undefined)[] = [];
    while (!playhead.isLive && seen.length < 200) {
      seen.push(currentStep());
      flushSync(() => playhead.advance(300));
    }
    const steps = ['1Leader lost', '2PreVote', '3RequestVote', '4Majority', '5First commit'];
    expect(seen).toEqual(steps.flatMap((step) => Array.from({ length: 8 }, () => step)));
    expect(currentStep()).toBeUndefined();
  },
);

test('a click on a step pauses the replay there, and choosing a time ends it', async () => {
  const playhead = await startReplay();
  await fireEvent.click(screen.getByRole('button', { name: /Majority/ }));
  flushSync(() => playhead.advance(60_000));
  expect(screen.getByRole('heading', { level: 1 }).textContent).toMatch(/^2 of 3 votes/);
  await fireEvent.click(screen.getByRole('button', { name: 'Continue' }));
  expect(playhead.playing).toBe(true);
  flushSync(() => playhead.seek(0));
  expect([currentStep(), playhead.speed]).toEqual([undefined, 1]);
});
