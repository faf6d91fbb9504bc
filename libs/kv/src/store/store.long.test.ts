import { expect, it } from 'vitest';
import { KvStateMachine } from './kv-state-machine.js';
import { countKeys } from './queries/list-keys.js';
import { appliedTo, text } from './test/machine.js';

const KEYS = 1_000_000;

/** Adds the processor time of a function in milliseconds, which does not depend on other programs. */
function timed<T>(times: number[], act: () => T): T {
  const start = process.cpuUsage();
  const result = act();
  const { user, system } = process.cpuUsage(start);
  times.push((user + system) / 1000);
  return result;
}

function medianOf(times: readonly number[]): number {
  return times.toSorted((a, b) => a - b)[times.length >> 1] ?? 0;
}

it('with a million keys, each chunk of a snapshot is quick to read and restore, and a count does not block', () => {
  const machine = new KvStateMachine();
  let index = 0;
  const set = (key: string, value: string) =>
    appliedTo(machine, { type: 'set', key, value: text(value) }, ++index);
  for (let n = 0; n < KEYS; n++) {
    set(`user/${(n * 7919) % KEYS}`, `value ${n}`);
    if (index % 250_000 === 0) console.info(`${index} keys written`);
  }

  const [taking, reading, writing]: [number[], number[], number[]] = [[], [], []];
  const restoration = new KvStateMachine().restore();
  const snapshot = timed(taking, () => machine.snapshot()[Symbol.iterator]());
  for (;;) {
    const next = timed(reading, () => snapshot.next());
    if (next.done === true) break;
    timed(writing, () => restoration.write(next.value));
    set(`user/${reading.length * 31}`, 'meanwhile');
  }
  timed(writing, () => restoration.finish());
  console.info(
    `snapshot taken in ${medianOf(taking).toFixed(2)} ms; ${reading.length} chunks, ` +
      `reading ${medianOf(reading).toFixed(2)} ms and restoring ${medianOf(writing).toFixed(2)} ms each`,
  );
  // A walk over all keys takes hundreds of milliseconds. The median ignores pauses of the garbage collector.
  for (const times of [taking, reading, writing]) expect(medianOf(times)).toBeLessThan(50);

  const counting: number[] = [];
  const range = { prefix: 'user/', after: null, limit: Infinity };
  for (let i = 0; i < 5; i++) {
    expect(timed(counting, () => countKeys(machine.keys, range))).toBe(KEYS);
  }
  console.info(`${KEYS} keys counted in ${medianOf(counting).toFixed(2)} ms`);
  expect(medianOf(counting)).toBeLessThan(10);
});
