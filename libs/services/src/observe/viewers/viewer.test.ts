import type { EventBatch } from '@quorate/contract';
import { expect, it } from 'vitest';
import { type ClientSocket, Viewer } from './viewer.js';

const update = { now: 0, appliedIndex: 0, metrics: null };

function recorder() {
  const batches: EventBatch[] = [];
  const emit = (_name: string, batch: unknown) => batches.push(batch as EventBatch);
  return { batches, socket: { emit } satisfies ClientSocket };
}

/** A source that has only the latest 1000 events. */
function sourceOf(count: number) {
  const source = {
    run: 'now',
    lastSeq: count,
    after: (seq: number, limit: number): EventBatch => {
      const from = Math.max(seq + 1, source.lastSeq - 999);
      const length = Math.min(limit, source.lastSeq + 1 - from);
      const events = Array.from({ length }, (_, i) => {
        return { seq: from + i, at: 0, time: 0, type: 'test', text: '' };
      });
      return { run: 'now', events, dropped: from - seq - 1 };
    },
  };
  return source;
}

const seqs = (batch: EventBatch | undefined) => batch?.events.map((event) => event.seq);

it('a client that reconnects receives the events after the last one that it has', () => {
  const { batches, socket } = recorder();
  const viewer = new Viewer(socket, sourceOf(3), { run: 'now', seq: 2 });
  viewer.send(update);
  viewer.send(update);
  expect(batches).toHaveLength(1);
  expect(seqs(batches[0])).toEqual([3]);
});

it('a client with no events, or with events of an earlier run, receives all events', () => {
  for (const run of ['earlier', null]) {
    const { batches, socket } = recorder();
    new Viewer(socket, sourceOf(2), { run, seq: 99 }).send(update);
    expect(seqs(batches[0])).toEqual([1, 2]);
    expect(batches[0]?.dropped).toBe(0);
  }
});

it('many events are sent in several messages, in order and without duplicates', () => {
  const { batches, socket } = recorder();
  const viewer = new Viewer(socket, sourceOf(900), { run: null, seq: 0 });
  for (let updates = 0; updates < 5; updates++) viewer.send(update);
  expect(batches).toHaveLength(2);
  expect(batches.flatMap((batch) => seqs(batch))).toEqual(
    Array.from({ length: 900 }, (_, i) => i + 1),
  );
});

it('a message has the number of events that the source had already dropped', () => {
  const { batches, socket } = recorder();
  const source = sourceOf(5);
  const viewer = new Viewer(socket, source, { run: 'now', seq: 5 });
  source.lastSeq = 1300;
  viewer.send(update);
  expect(batches[0]?.dropped).toBe(295);
  expect(seqs(batches[0])?.[0]).toBe(301);
});
