import {
  eventFields,
  type EventOf,
  type EventType,
  isEvent,
  type NodeEvent,
} from '@quorate/contract';

const fillers = [
  null,
  0,
  1,
  false,
  'any',
  'both',
  { type: 'cut' },
  { index: 0, members: [], outgoing: null },
];

/** Adds the fields of its type that do not matter to a test. */
export function wholeEvent(given: NodeEvent): EventOf {
  const type = given.type as EventType;
  const filled = Object.entries<{ safeParse(value: unknown): { success: boolean } }>(
    eventFields[type],
  ).map(
    ([name, schema]) => [name, fillers.find((value) => schema.safeParse(value).success)] as const,
  );
  const event = { ...Object.fromEntries(filled), ...given };
  if (isEvent(event, [type])) return event;
  throw new Error(`No node sends this event: ${JSON.stringify(event)}`);
}
