import { MessageType } from 'socket.io-adapter';
import { expect, it, onTestFinished, vi } from 'vitest';
import { encode } from './encoding/envelope.js';
import { History, deadConnectionMs } from './history.js';
import type { Envelope } from './messages.js';
import { Progress } from './progress.js';

const maxAwayMs = 1000;
const session = { sid: 'ann', pid: 'secret', rooms: ['ann', 'shop'], data: {} };

function newHistory() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const history = new History('own', maxAwayMs);
  let count = 0;
  /** Returns the offset of the event. */
  const emit = (name: string, ...rooms: string[]) => {
    const data = { packet: { type: 2, data: [name] }, opts: { rooms, except: [], flags: {} } };
    const envelope: Envelope = {
      from: 'far',
      number: ++count,
      message: { type: MessageType.BROADCAST, uid: 'far', nsp: '/', data },
    };
    history.addRead({
      envelope,
      text: encode(envelope),
      position: { count, index: count },
      isPast: false,
    });
    return history.offset;
  };
  const missed = (offset: string, saved = {}) =>
    history.missed('/', { ...session, ...saved }, offset)?.map(([name]) => name);
  const pass = (ms: number) => {
    vi.advanceTimersByTime(ms);
    history.dropOld();
  };
  return { emit, missed, pass };
}

it('a return reads only the events for the rooms of its socket', () => {
  const { emit, missed } = newHistory();
  const offset = emit('seen');
  emit('both', 'shop', 'ann');
  for (let i = 0; i < 1000; i++) emit('other', 'bob');
  emit('all');
  emit('own', 'ann');
  using parse = vi.spyOn(JSON, 'parse');
  expect(missed(offset)).toEqual(['both', 'all', 'own']);
  expect(parse).toHaveBeenCalledTimes(3);
});

it('events leave by age', () => {
  const { emit, missed, pass } = newHistory();
  const offset = emit('seen');
  emit('missed');
  pass(maxAwayMs + deadConnectionMs);
  expect(missed(offset)).toEqual(['missed']);
  pass(1);
  expect(missed(offset)).toBeUndefined();
});

it('events leave when their memory is too much', () => {
  const { emit, missed } = newHistory();
  const offsets = Array.from({ length: 66 }, () => emit('x'.repeat(2 ** 20), 'bob'));
  expect([missed(offsets[0]!), missed(offsets[5]!)]).toEqual([undefined, []]);
});

it('a socket recovers the events that were sent into its dead connection after a long silence', () => {
  const { emit, missed, pass } = newHistory();
  const offset = emit('seen');
  const progress = new Progress(0, offset);
  let last = emit('other', 'bob');
  pass(10 * deadConnectionMs);
  for (const name of ['first', 'second']) {
    progress.onEvent(last, (last = emit(name)), performance.now());
  }
  expect(missed(offset, progress.savedAt(last))).toEqual(['first', 'second']);
});

it('the offset of an earlier session gives no events from before the present one', () => {
  const { emit, missed } = newHistory();
  const offset = emit('seen');
  const start = emit('already loaded');
  const progress = new Progress(2, null);
  const last = emit('missed');
  progress.onEvent(start, last, 0);
  expect(missed(offset, progress.savedAt(last))).toBeUndefined();
});
