import { proxies } from '@quorate/test-kit/proxies';
import { describe, expect, test, vi } from 'vitest';
import { inMemory } from '@quorate/raft';
import { mapFailures, nameOf, Replicated } from './replicated.js';
import { open } from './test/cluster.js';

class Counter extends Replicated(
  { n: 0 },
  { add: (state, n: number) => (state.n += n) },
  { name: 'counter' },
) {}

describe.each(proxies)('behind %s', (_, wrap) => {
  test.each([false, true])(
    'a state serves actions, reads and listeners (frozen: %s)',
    async (isFrozen) => {
      const counter = isFrozen ? Object.freeze(new Counter()) : new Counter();
      await open(wrap(counter));
      const [state, listener] = [wrap(wrap(counter)), vi.fn()];
      state.onChange(listener);
      expect([await counter.add(1), await state.add(1)]).toEqual([1, 2]);
      expect([await state.withKey('k').add(1), await state.withKey('k').add(1)]).toEqual([3, 3]);
      expect(await state.read(({ n }) => n)).toBe(3);
      expect(listener).toHaveBeenCalledTimes(3);
      expect(nameOf(state)).toBe('counter');
    },
  );

  test('an override and a spy pass a key on', async () => {
    class Checked extends Counter {
      override add = (n: number) => super.add(Math.abs(n));
    }
    const { state } = await open(wrap(new Checked()));
    expect(await state.withKey('k').add(-1)).toBe(1);
    const spy = vi.spyOn(state, 'add');
    expect(await state.withKey('k').add(-1)).toBe(1);
    expect(spy).toHaveBeenCalledOnce();
  });

  test('a state belongs to one node, unless that node fails to start', async () => {
    const counter = new Counter();
    await expect(open(wrap(counter), { ...inMemory(), id: '' })).rejects.toThrow('id');
    await open(counter);
    await expect(open(wrap(counter))).rejects.toThrow('a new instance');
  });

  test("a framework can replace a state's errors", async () => {
    const { state, node } = await open(new Counter());
    mapFailures(wrap(state), () => expect.unreachable('replaced'));
    await node.close();
    await expect(state.add(1)).rejects.toThrow('replaced');
  });
});
