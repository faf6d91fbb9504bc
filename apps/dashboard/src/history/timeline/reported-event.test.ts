import { eventFields, type EventType } from '@quorate/contract';
import { expect, test } from 'vitest';
import { recordedElection } from '../../../test/recorded-election.js';
import { eventsOfType } from './reported-event.js';

test('every event in a recording of real nodes has the fields of its type', async () => {
  const { history } = await recordedElection();
  const entries = history.events.between(-Infinity, Infinity);
  expect(entries.length).toBeGreaterThan(50);
  expect(eventsOfType(entries, Object.keys(eventFields) as EventType[])).toHaveLength(
    entries.length,
  );
});
