import { describe, expect, test } from 'vitest';
import { defaultLimits } from './options.js';
import { OutgoingSnapshot } from './outgoing-snapshot.js';
import type { SnapshotInfo } from './snapshot.js';

const configuration = { index: 1, members: [], outgoing: null };
const snapshot: SnapshotInfo = { index: 9, term: 2, configuration, id: 's9', bytes: 1000 };

/** Sends all chunks that are due, of ten bytes each. Returns their offsets. */
function send(outgoing: OutgoingSnapshot, now = 0, limits = defaultLimits): number[] {
  const offsets: number[] = [];
  while (outgoing.needsChunk(limits)) {
    offsets.push(outgoing.next);
    outgoing.reading();
    outgoing.chunkRead(outgoing.next, 10, now);
  }
  return offsets;
}

/** A transfer at time 0, whose follower has acknowledged each chunk up to `offset`. */
function transferAt(offset: number, limits = defaultLimits): OutgoingSnapshot {
  const outgoing = new OutgoingSnapshot(snapshot, 500);
  send(outgoing, 0, limits);
  acknowledgeUpTo(outgoing, offset, limits);
  return outgoing;
}

function acknowledgeUpTo(outgoing: OutgoingSnapshot, offset: number, limits = defaultLimits): void {
  while (outgoing.offset < offset) {
    outgoing.received(outgoing.offset + 10, 0);
    send(outgoing, 0, limits);
  }
}

describe('a snapshot transfer', () => {
  test('starts with one chunk, and each acknowledgement allows one more in flight', () => {
    const outgoing = new OutgoingSnapshot(snapshot, 500);
    expect(send(outgoing)).toEqual([0]);
    outgoing.received(10, 0);
    expect(send(outgoing)).toEqual([10, 20]);
    outgoing.received(20, 0);
    expect(send(outgoing)).toEqual([30, 40]);
  });

  test.each([
    [{ maxInflight: 4 }, 40],
    [{ maxInflightBytes: 25 }, 30],
  ])('with the limit %o has %i bytes in flight', (limit, bytes) => {
    expect(transferAt(200, { ...defaultLimits, ...limit }).next).toBe(200 + bytes);
  });

  test('reads one chunk at a time, and none after the end', () => {
    const outgoing = transferAt(10);
    outgoing.received(20, 0);
    outgoing.reading();
    expect(outgoing.needsChunk(defaultLimits)).toBe(false);
    expect(transferAt(990).next).toBe(1000);
  });

  test('continues at the offset that the follower reports, even if it is lower', () => {
    const outgoing = transferAt(0);
    outgoing.received(500, 0);
    expect(send(outgoing)).toEqual([500, 510]);
    outgoing.received(0, 0);
    expect(outgoing.status).toEqual({ index: 9, receivedBytes: 0, bytes: 1000 });
    expect(send(outgoing)).toEqual([0]);
    outgoing.received(10, 0);
    expect(send(outgoing)).toEqual([10, 20]);
  });

  test('does not send a chunk if the follower has asked for another one during the read', () => {
    const outgoing = transferAt(10);
    outgoing.reading();
    outgoing.received(0, 0);
    expect(outgoing.chunkRead(30, 10, 0)).toBe(false);
    expect(send(outgoing)).toEqual([0]);
  });

  test('repeats the missing chunk once when the follower reports a gap several times', () => {
    const outgoing = transferAt(70);
    outgoing.received(70, 0);
    expect(send(outgoing)).toEqual([70]);
    outgoing.received(70, 0);
    expect(send(outgoing)).toEqual([]);
  });

  test.each([
    [8, 4],
    [2, 1],
  ])('after a gap among %i chunks, never has more than %i in flight', (before, after) => {
    const outgoing = transferAt((before - 1) * 10);
    outgoing.received(outgoing.offset, 0);
    send(outgoing);
    acknowledgeUpTo(outgoing, 500);
    expect(outgoing.next).toBe(500 + after * 10);
  });

  test('returns to its full speed after a timeout that was only a delay', () => {
    const outgoing = transferAt(70);
    const { next: sent } = outgoing;
    outgoing.heartbeatAnswered(500);
    expect(send(outgoing)).toEqual([70]);
    acknowledgeUpTo(outgoing, sent);
    // The answer to a repeated chunk.
    outgoing.received(sent, 0);
    acknowledgeUpTo(outgoing, 500);
    expect(outgoing.next).toBe(500 + defaultLimits.maxInflight * 10);
  });

  test('repeats a chunk after a timeout, which doubles up to eight times the first one', () => {
    const outgoing = transferAt(0);
    let now = 0;
    for (const timeoutMs of [500, 1000, 2000, 4000, 4000]) {
      outgoing.heartbeatAnswered(now + timeoutMs - 1);
      expect(send(outgoing, now)).toEqual([]);
      outgoing.heartbeatAnswered((now += timeoutMs));
      expect(send(outgoing, now)).toEqual([0]);
    }
  });

  test('has its first timeout again when the follower acknowledges a chunk', () => {
    const outgoing = transferAt(0);
    outgoing.heartbeatAnswered(500);
    send(outgoing, 500);
    outgoing.received(10, 600);
    send(outgoing, 600);
    outgoing.heartbeatAnswered(1100);
    expect(send(outgoing, 1100)).toEqual([10]);
  });

  test('reads a chunk again only after the timeout if the read has failed', () => {
    const outgoing = new OutgoingSnapshot(snapshot, 500);
    outgoing.reading();
    outgoing.readFailed(0);
    outgoing.heartbeatAnswered(499);
    expect(send(outgoing)).toEqual([]);
    outgoing.heartbeatAnswered(500);
    expect(send(outgoing)).toEqual([0]);
  });
});

test('no chunk is sent while exactly `maxInflightBytes` are in flight', () => {
  expect(transferAt(200, { ...defaultLimits, maxInflightBytes: 20 }).next).toBe(220);
});

describe('the timeout of a snapshot transfer', () => {
  test('is not extended by sending further chunks', () => {
    const outgoing = transferAt(10);
    outgoing.received(20, 0);
    send(outgoing, 400);
    outgoing.heartbeatAnswered(500);
    expect(send(outgoing, 500)).toEqual([20]);
  });

  test('does not run while no chunk is in flight', () => {
    const outgoing = transferAt(0);
    outgoing.received(10, 0);
    outgoing.heartbeatAnswered(500);
    expect(send(outgoing, 500)).toEqual([10, 20]);
  });

  test('starts no second read while one is running', () => {
    const outgoing = transferAt(10);
    outgoing.reading();
    outgoing.heartbeatAnswered(500);
    expect(outgoing.needsChunk(defaultLimits)).toBe(false);
  });
});
