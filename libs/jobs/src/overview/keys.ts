// Recognises the keys that the two files `layout.ts` describe. It imports nothing, so a page can load it first.

const ofQuorate =
  /queues\/([^/]+)\/v1\/(?:bell$|(?:jobs|waiting|delayed|stalled|running|failed|workers)\/)/;
const ofBullmq = /bullmq\/v1\/(?:(?:queues|clients)\/([^/]+)\/)?/;

/** Whether a key or a lock belongs to `quorate/queue` or to BullMQ, under any prefix of a client. */
export function isQueueKey(key: string): boolean {
  return ofQuorate.test(key) || ofBullmq.test(key);
}
