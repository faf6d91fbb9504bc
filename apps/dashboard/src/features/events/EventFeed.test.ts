import { screen } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { expect, test } from 'vitest';
import { now } from '../../../test/observed.js';
import { Recorded } from '../../../test/recorded.js';
import { renderWith, servicesAt } from '../../../test/services.js';
import { nodeToken } from '../../api/node-token.js';
import { clock } from '../../text/notation.js';
import EventFeed from './EventFeed.svelte';

/** The page has seen the key `secret` written at these times. */
function show(...times: number[]): void {
  const recorded = new Recorded(undefined, 10_000);
  const effects = [{ type: 'set' as const, names: { first: ['secret'], more: 0 } }];
  for (const ms of times) {
    recorded.trace('n1', ms, { kind: 'mark', last: 9, durable: 9, commit: 9, applied: 9, effects });
  }
  renderWith(servicesAt(recorded.history, now), EventFeed, {});
}

test('a line about several events has the times of the first and the last', () => {
  show(-5_000, -4_000, -3_000);
  const [first, last] = [-5_000, -3_000].map((ms) => clock(now + ms).slice(0, 8));
  expect(screen.getByRole('listitem').textContent.replaceAll(/\s+/g, ' ').trim()).toBe(
    `Key “secret” was written (first at ${first}) ${last}`,
  );
});

test('after a change to a limited token, the feed names no key from before', () => {
  show(-5_000);
  expect(screen.queryByText(/secret/)).not.toBeNull();
  nodeToken.accepted(null, { role: 'writer', limits: { read: ['own/'], write: ['own/'] } });
  flushSync();
  expect(screen.queryByText(/secret/)).toBeNull();
});
