import { defaultTiming } from '@quorate/raft/internals';
import { setImmediate as turn } from 'node:timers/promises';
import { ownContext, watchTickMs } from '@quorate/services';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openCluster, openNode } from '../client/test/own-nodes.js';
import * as realTimers from '../real-timers.js';

/** Runs the services on fake timers until the test ends. Returns a clock that does the same for their nodes. */
function useFakeTime() {
  vi.useFakeTimers({
    toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'],
  });
  const spies = [
    vi.spyOn(realTimers, 'setInterval').mockImplementation(setInterval),
    vi.spyOn(realTimers, 'clearInterval').mockImplementation(clearInterval),
  ];
  onTestFinished(() => {
    for (const spy of spies) spy.mockRestore();
    vi.useRealTimers();
  });
  return {
    now: () => performance.now(),
    wall: () => performance.now(),
    setTimer(delayMs: number, fire: () => void) {
      const timer = setTimeout(fire, Math.ceil(delayMs));
      return () => clearTimeout(timer);
    },
  };
}

/** The nodes exchange their messages between the steps. */
async function pass(ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += 5) {
    vi.advanceTimersByTime(5);
    await turn();
  }
}

it.each(['leader', 'follower'] as const)(
  'with the default timing, a %s that is cut off ends its watches within 4 seconds, but not before an election could end',
  async (role) => {
    const timing = defaultTiming;
    await using cluster = await openCluster({ timing, clock: useFakeTime() });
    await pass(5000);
    const members = await cluster.roles();
    const { watches } = members[role];
    const preparing = watches.prepare(ownContext, { prefix: [''], key: [], lock: [] });
    // A cut shortly after a check is detected last.
    await pass(watchTickMs * 1.2 - (performance.now() % watchTickMs));
    const sink = { write: () => true, end: vi.fn() };
    watches.hub.open(await preparing, sink);

    for (const other of Object.values(members)) cluster.cut(members[role], other);
    await pass(timing.electionMs[1]);
    expect(sink.end).not.toHaveBeenCalled();
    await pass(4000 - timing.electionMs[1]);
    expect(sink.end).toHaveBeenCalled();
    expect(watches.hub.metrics.endings.stale).toBe(1);
  },
);

it('a new client session gets a TTL of 30 seconds while 5,000 are open', async () => {
  const { node, batch } = await openNode({ clock: useFakeTime() });
  onTestFinished(() => node.close());
  const hourMs = 3_600_000;
  const open = () => batch.openSession(ownContext, { forward: true, ttlMs: hourMs });
  await Promise.all(Array.from({ length: 4999 }, open));
  expect([await open(), await open()]).toMatchObject([{ ttlMs: hourMs }, { ttlMs: 30_000 }]);
});
