import { fireEvent, screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { killed, process } from '../../../test/fixtures.js';
import { now } from '../../../test/observed.js';
import { renderWith, servicesAt } from '../../../test/services.js';
import { Story } from '../../../test/story.js';
import EventFeed from './EventFeed.svelte';

const show = ({ history }: Story, props = {}) =>
  renderWith(servicesAt(history, now), EventFeed, props);
const texts = () => [...document.querySelectorAll('li p')].map((row) => row.textContent.trim());

test('a failure that lasts stays in the feed, however many events follow', () => {
  const story = new Story().process(9_000, process('n3', killed));
  for (let at = 0; at < 150; at += 1) {
    story.happens(8_000 - at, 'n1', 'bad-message', { text: `event ${at}` });
  }
  show(story);
  expect([texts().length, texts()[0], texts().at(-1)]).toEqual([
    101,
    'n1: event 149',
    'n3 was killed.',
  ]);
});

test("a node's feed has its own events, gaps and repeats, and details on request", async () => {
  const story = new Story()
    .happens(900, 'n2', 'peer-connected')
    .happens(800, 'n1', 'write-failed')
    .happens(700, 'n2', 'snapshot-taken')
    .happens(600, 'n2', 'snapshot-taken');
  show(story, { of: 'n2' });
  expect(texts()).toEqual(['n2 takes a snapshot. ×2', 'Missing here: 1 event of n2.']);
  await fireEvent.click(screen.getByRole('checkbox', { name: 'Details' }));
  expect(texts()).toContain('n2: peer-connected');
});
