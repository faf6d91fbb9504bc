import { expect, it, onTestFinished, vi } from 'vitest';
import { inTurn } from './in-turn.js';

it.each(['calls', 'scans'] as const)(
  'slow %s that are ready together run in order, in several turns, and keep their errors',
  async (queue) => {
    let now = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => now);
    onTestFinished(() => clock.mockRestore());
    await inTurn(() => new Promise((resolve) => setImmediate(resolve)));
    const seen: unknown[] = [];
    setImmediate(() => seen.push('heartbeat'));
    const results = await Promise.allSettled(
      [1, 2, 3].map(async (n) =>
        inTurn(() => {
          now += 50;
          seen.push(n);
          if (n === 2) throw new Error('wrong');
          return n;
        }, queue),
      ),
    );
    expect(seen).toEqual([1, 'heartbeat', 2, 3]);
    expect(results).toMatchObject([{ value: 1 }, { reason: { message: 'wrong' } }, { value: 3 }]);
  },
);

it('slow work that follows quick work takes turns too', async () => {
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now);
  onTestFinished(() => clock.mockRestore());
  await inTurn(() => new Promise((resolve) => setImmediate(resolve)));
  await inTurn(() => (now += 50));
  const seen: unknown[] = [];
  await Promise.all(
    [1, 2].map(async (n) => {
      await inTurn(() => n === 1 && setImmediate(() => seen.push('heartbeat')));
      now += 50;
      seen.push(n);
    }),
  );
  expect(seen).toEqual([1, 'heartbeat', 2]);
});
