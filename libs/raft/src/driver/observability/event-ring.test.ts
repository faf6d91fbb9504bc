import { describe, expect, it } from 'vitest';
import type { DroppedEvents, RaftEvent } from '../event.js';
import { EventRing } from './event-ring.js';

const adopted = (clusterId: string) => ({ type: 'adopted', clusterId }) as const;

const session = { type: 'session-opened', session: 1, open: 1 } as const;

function ringOf(count: number, capacity = 8): EventRing {
  const ring = new EventRing(() => 7, capacity);
  for (let i = 1; i <= count; i++) ring.push(adopted(`c${i}`));
  return ring;
}

/** Reads until the ring is closed: the `seq` of each event, or the number of dropped ones. */
async function all(events: AsyncIterable<RaftEvent | DroppedEvents>): Promise<string[]> {
  const read: string[] = [];
  for await (const event of events) {
    read.push(event.type === 'dropped' ? `dropped ${event.count}` : `${event.seq}`);
  }
  return read;
}

describe('EventRing', () => {
  it('numbers events from 1 and stamps them with the clock', async () => {
    const ring = ringOf(1);
    expect((await ring.read(1).next()).value).toMatchObject({
      type: 'adopted',
      clusterId: 'c1',
      seq: 1,
      at: 7,
    });
  });

  it('lets a reader start at the next event or at a given one', async () => {
    const ring = ringOf(3);
    const [fromNow, fromTwo, beyond] = [ring.read(), ring.read(2), ring.read(99)];
    ring.push(adopted('c4'));
    ring.close();
    expect(await all(fromNow)).toEqual(['4']);
    expect(await all(fromTwo)).toEqual(['2', '3', '4']);
    expect(await all(beyond)).toEqual(['4']);
  });

  it('reports how many of the requested events are no longer stored', async () => {
    const ring = ringOf(20);
    const reader = ring.read(1);
    ring.close();
    expect((await all(reader)).slice(0, 2)).toEqual(['dropped 12', '13']);
  });

  it('reports to a slow reader how many events it missed, then continues with the oldest stored one', async () => {
    const ring = ringOf(2);
    const reader = ring.read(1);
    await reader.next();
    for (let i = 0; i < 10; i++) ring.push(adopted('later'));
    ring.close();
    expect((await all(reader)).slice(0, 2)).toEqual(['dropped 3', '5']);
  });

  it('returns the events after a given one, up to a limit', () => {
    const seqs = (seq: number, limit = Infinity) => {
      const { events, dropped } = ringOf(5).after(seq, limit);
      return [...events.map((event) => event.seq), `dropped ${dropped}`];
    };
    expect(ringOf(5).lastSeq).toBe(5);
    expect(seqs(0)).toEqual([1, 2, 3, 4, 5, 'dropped 0']);
    expect(seqs(2, 2)).toEqual([3, 4, 'dropped 0']);
    expect(seqs(5)).toEqual(['dropped 0']);
    expect(seqs(9)).toEqual(['dropped 0']);
  });

  it('counts the events after a given one that are no longer stored', () => {
    const { events, dropped } = ringOf(20).after(5, 2);
    expect(events.map(({ seq }) => seq)).toEqual([13, 14]);
    expect(dropped).toBe(7);
    expect(ringOf(0).after(0, 10)).toEqual({ events: [], dropped: 0 });
  });

  it('keeps the events of the cluster, however many events the clients cause', async () => {
    const ring = ringOf(0, 2);
    for (const clusterId of ['a', 'b', 'c']) {
      ring.push(adopted(clusterId));
      for (let i = 0; i < 9; i++) ring.push(session);
    }
    ring.close();
    expect((await all(ring.read(1))).join()).toBe('dropped 10,11,dropped 9,21,dropped 7,29,30');
    expect(ring.after(11, 2)).toMatchObject({ events: [{ seq: 21 }, { seq: 29 }], dropped: 16 });
  });

  it('delivers a new event to a waiting reader', async () => {
    const ring = ringOf(0);
    const next = ring.read().next();
    ring.push(adopted('c1'));
    expect((await next).value).toMatchObject({ seq: 1 });
  });

  it('ends a reader at once if its signal is already aborted', async () => {
    const reader = ringOf(3).read(1, AbortSignal.abort());
    expect(await reader.next()).toEqual({ done: true, value: undefined });
  });

  it('ends a waiting reader when its signal is aborted', async () => {
    const controller = new AbortController();
    const next = ringOf(3).read(undefined, controller.signal).next();
    controller.abort();
    expect(await next).toEqual({ done: true, value: undefined });
  });

  it('ends a waiting reader when its iterator is closed', async () => {
    const reader = ringOf(0).read();
    const next = reader.next();
    await reader.return?.();
    expect((await next).done).toBe(true);
  });

  it('ends waiting readers when it closes, and later readers after the stored events', async () => {
    const ring = ringOf(2);
    const reader = ring.read();
    const waiting = [reader.next(), reader.next()];
    ring.close();
    expect((await Promise.all(waiting)).map(({ done }) => done)).toEqual([true, true]);
    expect(await all(ring.read(1))).toEqual(['1', '2']);
  });
});
