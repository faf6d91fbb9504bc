import type { Client, QuorateError } from '@quorate/client';
import { vi } from 'vitest';
import type { Topic, TopicEvent } from '../index.js';

export const numbers = (length: number) => Array.from({ length }, (_, i) => i);
export const codeOf = (error: unknown) => (error as QuorateError).code;
export const contentOf = (event: TopicEvent<unknown>) =>
  event.type === 'message' ? event.data : 'missed';

export async function take(from: Topic<unknown>, after: string, count: number) {
  const events: TopicEvent<unknown>[] = [];
  for await (const event of from.subscribe({ after })) if (events.push(event) === count) break;
  return events;
}

export const read = async (...args: Parameters<typeof take>) =>
  (await take(...args)).map(contentOf);

/** Answers a watch from any earlier cursor with a reset, as a node does that has lost its history. */
export async function loseHistory(db: Client): Promise<void> {
  const { index } = await db.set('history', 'lost');
  const watch = db.watch.bind(db);
  vi.spyOn(db, 'watch').mockImplementation((watched, options) => {
    const isLost = Number(String(options?.after).split(':')[1]) < index;
    return watch(watched, { ...options, ...(isLost && { after: 'lost:1' }) });
  });
}
