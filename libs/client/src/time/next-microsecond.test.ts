import { expect, onTestFinished, test } from 'vitest';

const start = Date.UTC(2030, 0);
const day = 24 * 60 * 60 * 1000;
let copies = 0;

/** A new copy of the module, as a function that sets the clock before each call. */
async function newProcess(): Promise<(clockMs: number) => number> {
  const copy = `./next-microsecond.js?copy=${copies++}`;
  const { nextMicrosecond } = (await import(copy)) as { nextMicrosecond: () => number };
  const realNow = Date.now;
  onTestFinished(() => void (Date.now = realNow));
  return (clockMs) => {
    Date.now = () => clockMs;
    return nextMicrosecond();
  };
}

const isRising = (times: number[]) => times.every((time, i) => i === 0 || time > times[i - 1]!);

test('follows the clock after each of many times that it was a day ahead', async () => {
  const at = await newProcess();
  for (let now = start; now < start + 50; now++) {
    expect(Math.floor(at(now + day) / 1000)).toBe(now + day);
    expect(Math.floor(at(now) / 1000)).toBe(now);
  }
});

test('keeps its order when the clock is set back by up to ten seconds', async () => {
  const at = await newProcess();
  const offsets = [0, 0, -1, 5, -9995, -9995, -3000, 5, 6];
  expect(isRising(offsets.map((offset) => at(start + offset)))).toBe(true);
});

test('keeps its order when so many calls come at once that the results run ahead of the clock', async () => {
  const at = await newProcess();
  let last = 0;
  let isInOrder = true;
  for (let i = 0; i < 1_200_000; i++) isInOrder &&= last < (last = at(start + (i >> 18)));
  expect(isInOrder).toBe(true);
});

test('never repeats a result, however often the clock passes the same times', async () => {
  const at = await newProcess();
  const minutes = Array.from({ length: 30 }, (_, i) => start - i * 60_000);
  const clocks = [...minutes, ...minutes.toReversed(), ...minutes];
  const times = clocks.flatMap((clock) => [at(clock), at(clock), at(clock + 1)]);
  expect(new Set(times).size).toBe(times.length);
});
