import { warnings } from '@quorate/test-kit/warnings';
import { expect, onTestFinished, test, vi } from 'vitest';
import { encodeConfiguration } from '../core/configuration.js';
import { restorationStep } from './async-methods.js';
import { Replica } from './sessions/replica.js';
import { encodeSessionEntry, type SessionEntry } from './sessions/session-entry.js';
import { Deadlines } from './time/deadlines.js';

test('a restoration gets a warning after 10 s of waiting, and the wait continues', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const warned = warnings();
  const resumed = vi.fn();
  await restorationStep(Promise.resolve());
  restorationStep(new Promise(vi.fn())).then(resumed, resumed);
  await vi.advanceTimersByTimeAsync(9999);
  expect(warned).toEqual([]);
  await vi.advanceTimersByTimeAsync(1);
  expect(warned).toEqual([expect.stringContaining('for 10 s')]);
  await vi.runAllTimersAsync();
  expect(resumed).not.toHaveBeenCalled();
});

test.each(['expired', 'sessionEnded', 'clusterReplaced'])(
  'a promise from %s is an error',
  (name) => {
    const deadlines = new Deadlines();
    const raftExtensions = { deadlines, [name]: () => Promise.resolve() };
    const replica = new Replica({
      stateMachine: { apply: vi.fn(), raftExtensions },
      tell: vi.fn(),
    });
    const data = encodeConfiguration({ members: [], outgoing: null, replacedAt: 1 });
    deadlines.set('lease', 0);
    const hour = { type: 'time', elapsedMs: 3_600_000 } as const;
    const entries: SessionEntry[] = [{ type: 'register', ttlMs: 1000 }, hour, hour];
    expect(() => {
      replica.apply({ index: 1, term: 1, type: 'configuration', data });
      for (const [at, entry] of entries.entries()) {
        replica.apply({ index: at + 2, term: 1, type: 'session', data: encodeSessionEntry(entry) });
      }
    }).toThrow(`raftExtensions.${name} returned a promise`);
  },
);
