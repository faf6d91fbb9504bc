import { expect, test } from 'vitest';
import { three } from '../../../test/fixtures.js';
import { membershipsOf } from './memberships.js';
import type { ReportedEvent } from './reported-event.js';

test('the empty configuration of a restored backup is no membership change', () => {
  const events = [
    { index: 900, members: three, outgoing: null },
    { index: 0, members: [], outgoing: null },
  ].map((configuration, t) => {
    const event = { type: 'configuration-changed', configuration, committed: false };
    return { key: `${t}`, t, node: 'n2', run: 'a', event } as unknown as ReportedEvent;
  });
  expect(membershipsOf(events).map(({ index }) => index)).toEqual([900]);
});
