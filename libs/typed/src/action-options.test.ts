import { eventually } from '@quorate/test-kit';
import { describe, expect, test, vi } from 'vitest';
import type { ActionOptions } from './action-options.js';
import { Replicated } from './replicated.js';
import { Cluster, open } from './test/cluster.js';

class Account extends Replicated(
  { paid: 0, notes: 0 },
  { pay: (state, amount: number) => (state.paid += amount), note: (state) => ++state.notes },
) {}

describe('a subclass that overrides an action', () => {
  class Checked extends Account {
    readonly #least = 1;

    override pay = async (amount: number) => {
      await this.note();
      if (amount < this.#least) throw new RangeError('too little');
      return super.pay(amount);
    };
  }

  test('checks the arguments of a call with a key, and no action of a repeated call is applied twice', async () => {
    const { state } = await open(new Checked());
    await expect(state.withKey('a').pay(-5)).rejects.toThrow('too little');
    expect([await state.withKey('b').pay(5), await state.withKey('b').pay(5)]).toEqual([5, 5]);
    expect(await state.read((whole) => whole)).toEqual({ paid: 5, notes: 2 });
  });

  test('passes each key to its own call while calls overlap, and none to a listener', async () => {
    const { state } = await open(new Checked());
    const stop = state.onChange(() => {
      stop();
      return state.pay(100);
    });
    await Promise.all([state.withKey('a').pay(1), state.pay(1), state.withKey('b').pay(1)]);
    await eventually(async () => expect(await state.read(({ paid }) => paid)).toBe(103));
  });

  test('applies two equal calls under one key, and neither again at a repetition', async () => {
    class Twice extends Account {
      override pay = (amount: number) => super.pay(amount).then(() => super.pay(amount));
    }
    const { state } = await open(new Twice());
    expect([await state.withKey('k').pay(1), await state.withKey('k').pay(1)]).toEqual([2, 2]);
  });

  test('runs once if it calls withKey itself', async () => {
    class InCents extends Account {}
    // A method, as in JavaScript. TypeScript allows only a property in this place.
    Object.assign(InCents.prototype, {
      async pay(this: Account, euros: number) {
        await this.read(() => null);
        return this.withKey('only').pay(euros * 100);
      },
    });
    const { state } = await open(new InCents());
    expect([await state.pay(2), await state.with({}).pay(2)]).toEqual([200, 200]);
  });
});

test.each(['instance', 'class'])(
  'a spy that is set on the %s before the start can be checked, changed and removed',
  async (place) => {
    class Spied extends Account {}
    const state = new Spied();
    const spy = vi.spyOn(place === 'class' ? Spied.prototype : state, 'pay');
    await open(state);
    vi.mocked(state.pay).mockResolvedValueOnce(7);
    expect([await state.pay(1), await state.pay(2)]).toEqual([7, 2]);
    expect(state.pay).toHaveBeenCalledTimes(2);
    spy.mockRestore();
    expect(await state.pay(1)).toBe(3);
  },
);

test('a spy that is set after the start passes a call with a key on', async () => {
  const { state } = await open(new Account());
  const spy = vi.spyOn(state, 'pay');
  expect([await state.withKey('k').pay(2), await state.withKey('k').pay(2)]).toEqual([2, 2]);
  expect(spy).toHaveBeenCalledTimes(2);
});

test.each([
  [{ idempotencyKey: 'k' }, 'with() has no option idempotencyKey'],
  [{ lock: 'a', token: 1 }, 'with() has no option lock'],
  [{ fence: 7 }, 'fence must be { lock, token }'],
  [{ fence: { lock: 'a', token: 1 } }, 'on an embedded node'],
  [{ signal: new AbortController() }, 'an AbortSignal'],
  ['key', 'an object'],
])('a call with %j is refused, and changes nothing', async (options, message) => {
  const { state } = await open(new Account());
  await expect(state.with(options as ActionOptions).pay(1)).rejects.toThrow(message);
  expect(await state.pay(0)).toBe(0);
});

test('a call that is aborted or out of time before it was sent is never applied', async () => {
  const cluster = new Cluster('a', 'b');
  const { state } = await cluster.start('a', new Account());
  const control = new AbortController();
  const patient = state.pay(1);
  const aborted = state.with({ signal: control.signal }).pay(10);
  control.abort();
  await expect(aborted).rejects.toMatchObject({ code: 'aborted', outcome: 'not-applied' });
  const late = state.with({ timeoutMs: 1 }).pay(100);
  await expect(late).rejects.toMatchObject({ code: 'deadline', outcome: 'not-applied' });

  await cluster.start('b', new Account());
  expect([await patient, await state.pay(0)]).toEqual([1, 1]);
});

test('a call that is aborted after it was sent has the outcome unknown', async () => {
  const control = new AbortController();
  const abort = () => control.abort();
  const { state } = await open(new (Replicated({}, { act: () => queueMicrotask(abort) }))());
  const call = state.with({ signal: control.signal }).act();
  await expect(call).rejects.toMatchObject({ code: 'aborted', outcome: 'unknown' });
});

test('a long timeout of one call does not delay the failure of the next call', async () => {
  const options = { ...new Cluster('a', 'b').optionsOf('a'), timeoutMs: 20 };
  const { state } = await open(new Account(), options);
  state
    .with({ timeoutMs: 3_600_000 })
    .pay(1)
    .catch(() => undefined);
  await expect(state.pay(1)).rejects.toMatchObject({ code: 'deadline', outcome: 'not-applied' });
});
