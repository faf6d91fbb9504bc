import { fireEvent, screen } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { expect, test } from 'vitest';
import { killed, process } from '../../../test/fixtures.js';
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
  return { playhead: services.playhead, history };
}

const currentStep = () => screen.queryByRole('listitem', { current: 'step' })?.textContent;

test.each([['Replay the election'], [/^Replay the election of term \d$/]])(
  '%s shows each step for long enough to read its caption, and returns to live',
  async (name) => {
    const { playhead } = await startReplay(name);
    const words = playhead.replay!.steps.map(({ text }) => text.split(' ').length);
    const shownMs = new Map<string | undefined, number>();
    for (let ms = 0; !playhead.isLive && ms < 30_000; ms += 100) {
      shownMs.set(currentStep(), (shownMs.get(currentStep()) ?? 0) + 100);
      flushSync(() => playhead.advance(100));
    }
    const steps = ['1Leader lost', '2PreVote', '3RequestVote', '4Majority', '5First commit'];
    expect([...shownMs.keys()]).toEqual(steps);
    const msPerWord = [...shownMs.values()].map((ms, at) => ms / words[at]!);
    expect(Math.min(...msPerWord)).toBeGreaterThan(230);
    expect(Math.max(...msPerWord)).toBeLessThan(330);
    expect(currentStep()).toBeUndefined();
  },
);

test('the status line offers no replay while there is no leader', async () => {
  const { history, header } = await recordedElection();
  const processes = history.ids.map((id) => process(id, id === 'n2' ? {} : killed));
  history.take({ t: header.to + 1, kind: 'processes', list: { processes } });
  renderWith(servicesAt(history, header.to + 2), Verdict, {});
  expect(screen.getByRole('heading').textContent).toMatch(/^Quorum lost/);
  expect(screen.queryByRole('button', { name: 'Replay the election' })).toBeNull();
});

test('a click on a step pauses the replay there, and choosing a time ends it', async () => {
  const { playhead } = await startReplay();
  await fireEvent.click(screen.getByRole('button', { name: /Majority/ }));
  flushSync(() => playhead.advance(60_000));
  expect(screen.getByRole('heading', { level: 1 }).textContent).toMatch(/^2 of 3 votes/);
  await fireEvent.click(screen.getByRole('button', { name: 'Continue' }));
  expect(playhead.playing).toBe(true);
  flushSync(() => playhead.seek(0));
  expect([currentStep(), playhead.speed]).toEqual([undefined, 1]);
});

test('a click on First commit shows a leader that has committed its entry', async () => {
  const { playhead, history } = await startReplay();
  await fireEvent.click(screen.getByRole('button', { name: /First commit/ }));
  const { status } = history.viewAt(playhead.time).nodes.find(({ leads }) => leads)!;
  expect([currentStep(), status?.commitIndex]).toEqual(['5First commit', status!.lastIndex]);
});
