import { fireEvent, screen } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { expect, test } from 'vitest';
import { now } from '../../../test/observed.js';
import { recordedElection } from '../../../test/recorded-election.js';
import { Recorded } from '../../../test/recorded.js';
import { renderWith, servicesAt } from '../../../test/services.js';
import { nodeToken } from '../../api/node-token.js';
import { clock } from '../../text/notation.js';
import EventFeed from './EventFeed.svelte';

/** The page has seen the key `secret` written at these times, after a fault of a disk. */
function show(...times: number[]): void {
  const recorded = new Recorded(undefined, 500_000);
  recorded.event('n1', -450_000, 'write-failed', { text: 'the disk is full' });
  const effects = [{ type: 'set' as const, names: { first: ['secret'], more: 0 } }];
  for (const ms of times) {
    recorded.trace('n1', ms, { kind: 'mark', last: 9, durable: 9, commit: 9, applied: 9, effects });
  }
  renderWith(servicesAt(recorded.history, now), EventFeed, {});
}

test('a line about several events has the times of the first and the last', () => {
  show(-5_000, -4_000, -3_000);
  const [first, last] = [-5_000, -3_000].map((ms) => clock(now + ms).slice(0, 8));
  expect(screen.getAllByRole('listitem')[0]?.textContent.replaceAll(/\s+/g, ' ').trim()).toBe(
    `Key “secret” was written (first at ${first}) ${last}`,
  );
});

test('after a change to a scoped token, the feed names no key from before', () => {
  show(-5_000);
  expect(screen.queryByText(/secret/)).not.toBeNull();
  nodeToken.accepted(null, {
    name: 'team',
    role: 'writer',
    limits: { read: ['own/'], write: ['own/'] },
  });
  flushSync();
  expect(screen.queryByText(/secret/)).toBeNull();
});

test('in a low feed, writes take one line until more are asked for, and never push out an event of the cluster', async () => {
  show(...Array.from({ length: 120 }, (_, at) => (at - 120) * 2_000));
  expect(screen.getAllByText(/secret/)).toHaveLength(1);
  await fireEvent.click(screen.getByText('More writes'));
  expect(screen.getAllByText(/secret/)).toHaveLength(100);
  expect(screen.queryByText(/the disk is full/)).not.toBeNull();
});

test.each([
  [/^n1 was killed/, 'dead'],
  [/^n1 started/, 'live'],
])('the link of %s leads to the first report that n1 is %s', async (text, liveness) => {
  const { history, header } = await recordedElection();
  renderWith(servicesAt(history, header.to), EventFeed, {});
  const link = screen.getAllByText(text)[0]!.closest('li')!.querySelector('a')!;
  const t = Number(/t=([\d.]+)/.exec(link.href)![1]);
  const { heardAt, liveness: shown } = history.viewAt(t).nodes[0]!;
  expect(shown).toBe(liveness);
  expect(history.viewAt(t - 1).nodes[0]).not.toMatchObject({ heardAt, liveness });
});

test('a long log message shows its first sentence, and the rest on request', async () => {
  const advice = 'Stop this node, and empty its volume. '.repeat(5).trim();
  const recorded = new Recorded()
    .event('n1', -500, 'write-failed', { text: `n1.example is in another cluster. ${advice}` })
    .event('n2', -400, 'write-failed', { text: 'The disk is full. Free some space' });
  renderWith(servicesAt(recorded.history, now), EventFeed, {});
  const [short, long] = screen.getAllByRole('listitem');
  expect(short?.textContent).toContain('The disk is full. Free some space');
  expect(long?.textContent).toMatch(/n1: n1.example is in another cluster\.\s+More/);
  await fireEvent.click(screen.getByRole('button', { name: 'More', expanded: false }));
  expect(long?.textContent).toContain(advice);
});

test('a log message of one long sentence shows its first words', () => {
  const text = 'the volume was replaced, '.repeat(10);
  const recorded = new Recorded().event('n1', -500, 'write-failed', { text });
  renderWith(servicesAt(recorded.history, now), EventFeed, {});
  expect(screen.getByRole('listitem').textContent).toMatch(/^n1: .{100,120} …\s+More/);
});
