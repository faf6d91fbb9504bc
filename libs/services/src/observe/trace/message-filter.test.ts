import type { Message } from '@quorate/raft';
import { describe, expect, it } from 'vitest';
import { MessageFilter } from './message-filter.js';

const append = (prevIndex: number): Message => ({
  type: 'append-request',
  term: 3,
  session: 1,
  prevIndex,
  prevTerm: 3,
  entries: [],
  commit: 0,
});
const answer = (match: number | null): Message => ({
  type: 'append-response',
  term: 3,
  session: 1,
  match,
  rejectedIndex: 0,
  conflictIndex: 0,
  conflictTerm: 0,
});
const heartbeat: Message = {
  type: 'heartbeat',
  term: 3,
  session: 1,
  commit: 0,
  readPosition: 0,
  sentAt: 0,
  echo: 0,
  known: 0,
  quorumAgeMs: 0,
};
const heartbeatAnswer: Message = {
  type: 'heartbeat-response',
  term: 3,
  session: 1,
  readPosition: 0,
  sentAt: 0,
  holdMs: 0,
  clock: 0,
};
const vote: Message = {
  type: 'vote-request',
  term: 4,
  preVote: false,
  transfer: false,
  lastIndex: 1,
  lastTerm: 3,
};

/** How many of a thousand requests within one second are accepted. */
function acceptedOfMany(accepts: (message: Message, now: number) => boolean): number {
  const times = Array.from({ length: 1000 }, (_, ms) => ms);
  return times.filter((ms) => accepts(append(ms), ms)).length;
}

describe('of the messages that this node sends', () => {
  it('all are recorded at a low rate, and a part at a high rate', () => {
    const filter = new MessageFilter();
    const accepted = acceptedOfMany((message, now) => filter.acceptsSent(message, now, false));
    expect(accepted).toBeGreaterThan(60);
    expect(accepted).toBeLessThan(70);
  });

  it('all heartbeats are recorded, even if there are many other requests', () => {
    const filter = new MessageFilter();
    acceptedOfMany((message, now) => filter.acceptsSent(message, now, false));
    const tenASecond = Array.from({ length: 100 }, (_, at) => 1000 + 100 * at);
    const accepted = tenASecond.filter((now) => filter.acceptsSent(heartbeat, now, false));
    expect(accepted).toHaveLength(100);
  });

  it('requests with entries are recorded, even if an untraced peer answers heartbeats all the time', () => {
    const filter = new MessageFilter();
    for (let now = 0; now < 60_000; now += 100) {
      filter.acceptsSent(heartbeat, now, false);
      filter.acceptsReceived(heartbeatAnswer, undefined, now);
    }
    const writes = Array.from({ length: 20 }, (_, at) => 60_000 + at);
    expect(writes.filter((now) => filter.acceptsSent(append(now), now, false))).toHaveLength(20);
  });

  it('all votes and refusals are recorded, even at a high rate', () => {
    const filter = new MessageFilter();
    acceptedOfMany((message, now) => filter.acceptsSent(message, now, false));
    expect(filter.acceptsSent(vote, 1000, false)).toBe(true);
    expect(filter.acceptsSent(answer(null), 1000, false)).toBe(true);
  });

  it('the messages of a traced write are recorded, even at a high rate', () => {
    const filter = new MessageFilter();
    acceptedOfMany((message, now) => filter.acceptsSent(message, now, false));
    expect(filter.acceptsSent(append(1), 1000, true)).toBe(true);
  });

  it('an answer is recorded once, if its request was recorded', () => {
    const filter = new MessageFilter();
    filter.acceptsReceived(append(7), 1, 0);
    expect(filter.acceptsSent(answer(6), 1, false)).toBe(false);
    expect(filter.acceptsSent(answer(7), 1, false)).toBe(true);
    expect(filter.acceptsSent(answer(7), 1, false)).toBe(false);
  });
});

describe('of the messages that this node receives', () => {
  it('all with a trace id are recorded', () => {
    const filter = new MessageFilter();
    expect(acceptedOfMany((message, now) => filter.acceptsReceived(message, now + 1, now))).toBe(
      1000,
    );
  });

  it('only votes are recorded without a trace id if the sender also sends trace ids', () => {
    const filter = new MessageFilter();
    filter.acceptsReceived(append(0), 1, 0);
    expect(acceptedOfMany((message, now) => filter.acceptsReceived(message, undefined, now))).toBe(
      0,
    );
    expect(filter.acceptsReceived(vote, undefined, 1)).toBe(true);
  });

  it('a part is recorded if the sender sends no trace ids', () => {
    const filter = new MessageFilter();
    const accepted = acceptedOfMany((message, now) =>
      filter.acceptsReceived(message, undefined, now),
    );
    expect(accepted).toBeGreaterThan(60);
    expect(accepted).toBeLessThan(70);
  });
});
