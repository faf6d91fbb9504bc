import { fireEvent, screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { killed, leading, process } from '../../../test/fixtures.js';
import { now, observedHistory } from '../../../test/observed.js';
import { recordedElection } from '../../../test/recorded-election.js';
import { Recorded } from '../../../test/recorded.js';
import { renderWith, servicesAt } from '../../../test/services.js';
import type { History } from '../../history/history.js';
import { isFailover } from '../../history/timeline/failovers.js';
import { timelineOf } from '../../history/timeline/timeline.js';
import { nextStep } from './logic/next-step.js';
import Suggestion from './Suggestion.svelte';

function show(history: History) {
  const services = servicesAt(history, now);
  services.playhead.live();
  renderWith(services, Suggestion, {});
  return services;
}

const suggestion = () => screen.queryByRole('complementary', { name: 'Suggestion' });

test('the suggestions follow what the visitor has done: write, kill, replay, restart, join', async () => {
  const healthy = new Recorded();
  const next = (history: History, t: number, hasReplayed = false) =>
    nextStep(history, history.viewAt(t), hasReplayed);
  for (const { frames } of healthy.history.nodes.values()) frames.last!.frame.status.keys = 0;
  expect(next(healthy.history, now)).toMatch(/^write a key/);
  healthy.frame('n1', 0, leading('n1', { keys: 1 }));
  expect(next(healthy.history, now)).toMatch(/^kill the leader n1/);

  const { history } = await recordedElection();
  const elected = timelineOf(history).elections.findLast(isFailover)!.until + 50;
  expect(next(history, elected)).toMatch(/^replay the election/);
  expect(next(history, elected, true)).toMatch(/^start n1 again/);

  const listAt = (ms: number, n1: Parameters<typeof process>[1]) => {
    const processes = [process('n1', n1), process('n2'), process('n3')];
    healthy.history.take({ t: now + ms, kind: 'processes', list: { processes } });
  };
  const configure = (index: number, ids: string[]) => {
    const members = ids.map((id) => ({ id, role: 'voter' }));
    const configuration = { index, members, outgoing: null };
    healthy.event('n1', -100, 'configuration-changed', { configuration });
  };
  healthy.event('n2', -900, 'leader-changed', { leader: 'n1', term: 3 });
  listAt(-800, killed);
  listAt(-700, {});
  configure(1, ['n1', 'n2', 'n3']);
  expect(next(healthy.history, now, true)).toMatch(/^join a node/);
  configure(9, ['n1', 'n2', 'n3', 'n4']);
  expect(next(healthy.history, now, true)).toBeNull();
});

test('the suggestion moves on after a write, also if the key is removed again', () => {
  const recorded = new Recorded();
  const { history } = recorded;
  for (const { frames } of history.nodes.values()) frames.last!.frame.status.keys = 0;
  recorded.trace('n1', -500, {
    kind: 'mark',
    ...{ last: 10, durable: 10, commit: 10, applied: 10 },
    effects: [{ type: 'set', names: { first: ['greeting'], more: 0 } }],
  });
  expect(nextStep(history, history.viewAt(now), false)).toMatch(/^kill the leader/);
});

test('no suggestion kills a leader that the supervisor could not start again', () => {
  const history = observedHistory({ n1: { words: leading('n1', { keys: 1 }), process: null } });
  expect(nextStep(history, history.viewAt(now), false)).toMatch(/^join a node/);
});

test('a dismissed suggestion is a stored setting', async () => {
  const { preferences } = show(new Recorded().history);
  await fireEvent.click(screen.getByRole('button', { name: 'Hide suggestions' }));
  expect([suggestion(), preferences.chosen.suggestions]).toEqual([null, 'off']);
});

test('a cluster that runs elsewhere gets no suggestion', () => {
  const { history } = new Recorded();
  const elsewhere = history.ids.map((id) => ({ id, url: `http://${id}:8000` }));
  history.take({ t: now - 1, kind: 'processes', list: { processes: [], elsewhere } });
  expect(nextStep(history, history.viewAt(now), false)).not.toBeNull();
  show(history);
  expect(suggestion()).toBeNull();
});
