import { fireEvent, screen, within } from '@testing-library/svelte';
import { afterEach, expect, test, vi } from 'vitest';
import { renderWith, servicesAt } from '../../../test/services.js';
import { leading, status, three } from '../../../test/fixtures.js';
import { append, heartbeat, Recorded, voteAnswer, voteRequest } from '../../../test/recorded.js';
import Inspector from '../../app/Inspector.svelte';
import Overlays from '../../app/Overlays.svelte';
import type { Embedding } from '../../embedding.js';
import { signs } from '../playback/marks.js';
import Cluster from './Cluster.svelte';

afterEach(() => window.history.replaceState(null, '', '#/'));

/** n2 campaigns while n1 still sends; n3 refuses it. n1 has an entry that the others lack. */
function recorded(): Recorded {
  const record = new Recorded();
  record.trace('n1', -900, { kind: 'log', whole: true, runs: [[1, 10, 3]] });
  record.trace('n2', -900, { kind: 'log', whole: true, runs: [[1, 10, 3]] });
  record.message({ from: 'n1', to: 'n2', sent: -400, received: -399, message: heartbeat() });
  record.trace('n1', -300, { kind: 'log', whole: false, runs: [[11, 11, 3]] });
  record.frame('n1', -300, leading('n1', { lastIndex: 11 }));
  const lost = { at: -299, side: 'out', reason: 'cut by ann' } as const;
  record.message({
    from: 'n1',
    to: 'n2',
    sent: -299,
    received: null,
    lost,
    message: append(11, 11),
  });
  record.frame('n2', -200, status('n2', { role: 'candidate', term: 4, electionInMs: null }));
  record.event('n2', -200, 'election-started', { term: 4, preVote: false, votesNeeded: 2 });
  record.message({ from: 'n2', to: 'n3', sent: -199, received: -198, message: voteRequest(4) });
  const answer = voteAnswer(4, 'log-behind');
  record.message({ from: 'n3', to: 'n2', sent: -197, received: -196, message: answer });
  return record;
}

function show(embedding: Embedding = {}) {
  const record = recorded();
  const services = servicesAt(record.history, record.t(0));
  services.playhead.live();
  renderWith(services, Cluster, {}, embedding);
  return services;
}

const button = (name: string) => screen.getByRole('button', { name });
const selected = () => within(screen.getByRole('group', { name: 'Selected node' }));

test('the ring shows role, term and votes of the nodes', () => {
  show();
  const ring = within(screen.getByTestId('ring'));
  expect(ring.getAllByRole('button').map((node) => node.getAttribute('aria-label'))).toEqual([
    'n1, Leader, term 3',
    'n2, Candidate, term 4',
    'n3, Follower, term 3',
  ]);
  expect(ring.getAllByText('commit 10')).toHaveLength(3);
  expect(ring.getByRole('img', { name: 'Votes: 1 of 2 needed' })).toBeTruthy();
});

test('the actions are those of the leader until another node is clicked', async () => {
  show();
  expect(selected().getByRole('button', { name: 'Kill n1' })).toBeTruthy();
  await fireEvent.click(button('n3, Follower, term 3'));
  expect(selected().getByRole('button', { name: 'Kill n3' })).toBeTruthy();
});

test('the actions on the cluster are not in the card of the selected node', () => {
  show();
  const [kill, join, write] = ['Kill n1', 'Join a node', 'Write'].map((name) =>
    button(name).closest('.card'),
  );
  expect(write).toBe(join);
  expect(kill).not.toBe(join);
});

test('a paused ring has a button for each message, which opens its fields and its result', async () => {
  const services = show();
  renderWith(services, Inspector, {});
  services.playhead.pause();
  await fireEvent.click(await screen.findByRole('button', { name: 'AppendEntries n1 → n2, lost' }));
  const card = await screen.findByRole('dialog', { name: 'AppendEntries n1 → n2' });
  expect(card.textContent).toMatch(/prevLogIndex\s*10.*It was lost: cut by ann/s);
  await fireEvent.keyDown(card, { key: 'Escape' });
  expect(screen.queryByRole('dialog')).toBeNull();
});

test('the arrow keys move through the logs, and Enter opens an entry', async () => {
  const { router } = show();
  const press = (key: string) => fireEvent.keyDown(screen.getByRole('application'), { key });
  await press('End');
  expect(screen.getByText('n1, entry 11, term 3: not known to be committed')).toBeTruthy();
  await press('ArrowDown');
  expect(screen.getByText('n2, entry 11: missing')).toBeTruthy();
  await press('ArrowLeft');
  await press('Enter');
  expect(router.params).toEqual({ entry: 'n2:10' });
});

test('a stopped simulation shows values and exact timers, and has buttons for its messages and timers', async () => {
  const now = recorded().t(0);
  const [openMessage, expireTimer] = [vi.fn(), vi.fn()];
  const command = { operation: 'set', key: 'colour', preview: 'red' } as const;
  show({
    simulation: {
      isStopped: true,
      messages: [
        {
          id: 7,
          from: 'n2',
          to: 'n1',
          message: voteRequest(4),
          sentAt: now,
          arrivesAt: now + 9,
          lostAt: null,
        },
      ],
      electionAt: (node) => (node === 'n3' ? now + 412 : null),
      entry: (index, term) => ({ index, term, type: 'command', bytes: 9, command, text: null }),
      openMessage,
      expireTimer,
    },
  });
  expect(screen.getByTitle(/^n1, entry 11,/).textContent).toContain('colour=red');
  expect(screen.getByText('412 ms left')).toBeTruthy();
  await fireEvent.click(button('RequestVote n2 → n1'));
  await fireEvent.click(button('Let the timer of n3 run out'));
  expect([openMessage.mock.calls, expireTimer.mock.calls]).toEqual([[[7]], [['n3']]]);
});

test('the legend explains the ring, the logs and each sign of the time bar', async () => {
  renderWith(show(), Overlays, {});
  await fireEvent.click(button('Legend'));
  const { textContent } = await screen.findByRole('dialog', { name: 'Legend' });
  for (const part of ['election timer', '◷', '2 n1', ...Object.values(signs)]) {
    expect(textContent).toContain(part);
  }
});

test('a removed node reads Removed in the ring, and has no row in Logs', () => {
  const record = recorded();
  const members = three.slice(0, 2);
  record.frame('n1', -100, leading('n1', { members, configurationIndex: 9 }));
  renderWith(servicesAt(record.history, record.t(0)), Cluster, {});
  expect(screen.getByRole('button', { name: /^n3, Removed/ })).toBeTruthy();
  const logs = within(screen.getByTestId('logs'));
  expect(['n2', 'n3'].map((id) => logs.queryByText(id) !== null)).toEqual([true, false]);
});

test('the node and the consistency of a request are behind Options, which names a choice', async () => {
  show();
  const options = within(screen.getByRole('group', { name: 'Options' }));
  await fireEvent.change(options.getByLabelText('Send to'), { target: { value: 'n3' } });
  await fireEvent.change(options.getByLabelText('Read consistency'), {
    target: { value: 'local' },
  });
  expect(button('Options: n3, local')).toBeTruthy();
});
