/** The kinds of events by which the feed can be filtered. Addresses contain these names. */
export const topics = [
  'election',
  'tenure',
  'log',
  'membership',
  'process',
  'fault',
  'snapshot',
  'storage',
] as const;
export type Topic = (typeof topics)[number];
