import { describe, expect, it } from 'vitest';
import type { Entry } from '../../core/entry.js';
import type { Message, Outbound } from '../../core/message.js';
import { Outbox } from './outbox.js';

/** A message that depends on the disk write `after`. Its term identifies it in these tests. */
function outbound(term: number, after: number): Outbound {
  const message: Message = { type: 'timeout-now', term, lastIndex: 0 };
  return { to: 'n2', message, after };
}

function setup() {
  const sent: number[] = [];
  const full: number[] = [];
  const timers: (() => void)[] = [];
  const driver: ConstructorParameters<typeof Outbox>[0] = {
    send: (_to, { term }) => void sent.push(term),
    tell: (event) => {
      if (event.type === 'outbox-full') full.push(event.held);
    },
  };
  const time = { now: 0 };
  const clock = {
    now: () => time.now,
    setTimer: (_delayMs: number, fire: () => void) => {
      timers.push(fire);
      return () => timers.splice(timers.indexOf(fire), 1);
    },
  };
  const outbox = new Outbox(driver, clock);
  return { outbox, sent, full, timers, time };
}

/** The outbox of a leader whose entries have followed its notices immediately. */
function setupBusy() {
  const busy = setup();
  busy.outbox.post([notice(0), request(0), notice(0), request(0)]);
  busy.sent.length = 0;
  return busy;
}

/** An append request that only reports a new commit index, so it may wait. */
function notice(term: number): Outbound {
  return { ...request(term, []), mayWait: true };
}

const entry: Entry = { type: 'command', index: 1, term: 1, data: new Uint8Array() };

function request(term: number, entries = [entry]): Outbound {
  const place = { session: 1, prevIndex: 0, prevTerm: 0, entries, commit: 0 };
  return { to: 'n2', message: { type: 'append-request', term, ...place }, after: 0 };
}

describe('Outbox', () => {
  it('sends a message at once if it depends on no write or on a durable one', () => {
    const { outbox, sent } = setup();
    outbox.release(3);
    outbox.post([outbound(1, 0), outbound(2, 3)]);
    expect(sent).toEqual([1, 2]);
  });

  it('holds a message back until the write that it depends on is durable', () => {
    const { outbox, sent } = setup();
    outbox.post([outbound(1, 1), outbound(2, 2), outbound(3, 0), outbound(4, 1)]);
    expect(sent).toEqual([3]);
    outbox.release(1);
    expect(sent).toEqual([3, 1, 4]);
    outbox.release(2);
    expect(sent).toEqual([3, 1, 4, 2]);
  });

  it('sends a commit notice immediately once a busy leader has paused', () => {
    const { outbox, sent, time } = setupBusy();
    outbox.post([notice(1)]);
    time.now += 5;
    outbox.post([request(2), notice(3)]);
    expect(sent).toEqual([2, 3]);
  });

  it('does not take requests without entries for a sign of a busy leader', () => {
    const { outbox, sent } = setup();
    outbox.post([notice(1), request(2, []), notice(3), request(4, []), notice(5)]);
    expect(sent).toEqual([1, 2, 3, 4, 5]);
  });

  it("sends a busy leader's commit notice with the next message, or alone after a short time", () => {
    const { outbox, sent, timers } = setupBusy();
    outbox.post([notice(1), notice(2)]);
    expect(sent).toEqual([]);
    outbox.post([outbound(3, 0)]);
    expect(sent).toEqual([2, 3]);
    outbox.post([notice(4)]);
    expect(timers).toHaveLength(1);
    timers[0]?.();
    expect(sent).toEqual([2, 3, 4]);
  });

  it('drops a commit notice if an append request follows, which has the commit index too', () => {
    const { outbox, sent, timers } = setupBusy();
    outbox.post([notice(1)]);
    outbox.post([request(2)]);
    timers[0]?.();
    expect(sent).toEqual([2]);
  });

  it('sends a commit notice at once and only once when it is asked to', () => {
    const { outbox, sent, timers } = setupBusy();
    outbox.post([notice(1)]);
    outbox.sendWaiting(notice(1).to);
    expect(sent).toEqual([1]);
    timers[0]?.();
    expect(sent).toEqual([1]);
  });

  it('has no timer after it was stopped', () => {
    const { outbox, timers } = setupBusy();
    outbox.post([notice(1)]);
    outbox.stop();
    expect(timers).toEqual([]);
  });

  it('drops the oldest messages while the disk does not write, and reports that once', () => {
    const { outbox, sent, full } = setup();
    for (let term = 1; term <= 5000; term++) outbox.post([outbound(term, 1)]);
    expect(full).toEqual([4096]);
    outbox.release(1);
    expect(sent).toHaveLength(4096);
    expect(sent.at(-1)).toBe(5000);
  });
});
