import { describe, expect, it } from 'vitest';
import type { Entry } from '../../core/entry.js';
import { encodeSessionEntry } from '../../replica/sessions/session-entry.js';
import { Applier } from './applier.js';

function entries(from: number, to: number): Entry[] {
  const data = new Uint8Array(0);
  return Array.from({ length: to - from + 1 }, (_, i) => {
    return { index: from + i, term: 1, type: 'command', data } as const;
  });
}

/** An Applier whose clock advances by `costMs` for each entry. */
function setup({ costMs = 0, onApply = (_entry: Entry): void => undefined } = {}) {
  let now = 0;
  const applied: number[] = [];
  const yields: (() => void)[] = [];
  const driver = {
    apply: (entry: Entry) => {
      now += costMs;
      applied.push(entry.index);
      onApply(entry);
    },
    advanced: () => undefined,
  };
  const clock = { now: () => now, soon: (fire: () => void) => void yields.push(fire) };
  const applier = new Applier(driver, clock);
  return { applier, applied, yields };
}

describe('Applier', () => {
  it('applies entries in order and at once', () => {
    const { applier, applied } = setup();
    applier.push(entries(1, 3));
    applier.push(entries(4, 4));
    expect(applied).toEqual([1, 2, 3, 4]);
    expect(applier.appliedIndex).toBe(4);
  });

  it('yields to the event loop during a long backlog, and applies all entries', () => {
    const { applier, applied, yields } = setup({ costMs: 1 });
    applier.push(entries(1, 100));
    expect(applied).toHaveLength(5);
    applier.push(entries(101, 101));
    expect(applied).toHaveLength(5);
    let slices = 1;
    for (let next = yields.shift(); next !== undefined; next = yields.shift()) {
      next();
      slices++;
    }
    expect(slices).toBeGreaterThan(3);
    expect(applied).toEqual(entries(1, 101).map(({ index }) => index));
  });

  it('yields after one slow command, however short its entry is', () => {
    const { applier, applied } = setup({ costMs: 40 });
    applier.push(entries(1, 100));
    expect(applied).toEqual([1]);
  });

  it("applies a new cluster's configuration and no-op together, even if the process pauses", () => {
    const { applier, applied, yields } = setup({ costMs: 40 });
    const [first, second] = entries(1, 2);
    applier.push([
      { ...first!, type: 'configuration' },
      { ...second!, type: 'noop' },
    ]);
    expect([applied, yields]).toEqual([[1, 2], []]);
  });

  it.each<[number, string, Partial<Entry>]>([
    [32, 'small', {}],
    [3, 'large', { data: new Uint8Array(1025) }],
    [
      3,
      'a time entry',
      { type: 'session', data: encodeSessionEntry({ type: 'time', elapsedMs: 1 }) },
    ],
  ])(
    'applies %i slow entries at the start without a break if the third is %s',
    (count, _, third) => {
      const { applier, applied } = setup({ costMs: 40 });
      applier.isStarting = true;
      applier.push(
        entries(1, 100).map((entry) => (entry.index === 3 ? { ...entry, ...third } : entry)),
      );
      expect(applied).toHaveLength(count);
    },
  );

  it('drops entries that a snapshot covers, and continues after it', () => {
    const { applier, applied, yields } = setup({ costMs: 1 });
    applier.push(entries(1, 100));
    applier.hold();
    yields.shift()?.();
    applier.push(entries(201, 202));
    expect(applied).toHaveLength(5);
    expect(applier.appliedIndex).toBe(5);
    applier.resumeAt(200);
    expect(applied.slice(5)).toEqual([201, 202]);
    expect(applier.appliedIndex).toBe(202);
  });

  it('applies nothing after it was stopped, not even the rest of a slice', () => {
    const { applier, applied } = setup({
      onApply: ({ index }) => {
        if (index === 2) applier.stop();
      },
    });
    applier.push(entries(1, 5));
    expect(applied).toEqual([1, 2]);
    expect(applier.appliedIndex).toBe(1);
  });
});
