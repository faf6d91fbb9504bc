import { tmpdir } from 'node:os';
import type { NodeStatus, Progress } from '@quorate/contract';
import type { RaftNode } from '@quorate/raft';
import { eventually } from '@quorate/test-kit';
import { faultTable } from '@quorate/test-kit/fault-table';
import { expect, it, vi } from 'vitest';
import { LastingWarnings } from '../log/lasting-warnings.js';
import { HealthWatch } from './health-watch.js';

const [leader] = faultTable[0]!.statuses;
const node = {
  status: { role: 'leader', timing: { stallMs: 2000, electionMs: [500, 1000] } },
  internals: { cutOff: () => [] },
} as unknown as RaftNode<unknown>;

/** Looks once a second, for ten seconds, at a leader with 100 entries, whose follower n2 has this progress. */
function watch(progressAt: (second: number) => Partial<Progress>) {
  const warn = vi.fn();
  const warnings = new LastingWarnings({ warn });
  const health = new HealthWatch(node, null, warnings);
  const stalledAt = Array.from({ length: 10 }, (_, second) => second).filter((second) => {
    const peers = [{ ...leader.peers[0]!, ...progressAt(second) }];
    const status: NodeStatus = { ...leader, lastIndex: 100, peers };
    health.look(second * 1000, status);
    warnings.tick();
    return health.status.stalled?.includes('n2');
  });
  return { stalledAt, warnings: warn.mock.calls.flat() };
}

it('a follower that responds but stores nothing is stalled until it stores again, and both changes are logged', () => {
  expect(watch((second) => ({ match: second < 8 ? 10 : 11 }))).toEqual({
    stalledAt: [4, 5, 6, 7],
    warnings: [
      expect.stringMatching(/^n2 responds .* but stores no entries/),
      expect.stringMatching(/^warning cleared: n2/),
    ],
  });
});

it.each<[string, Parameters<typeof watch>[0]]>([
  ['has all entries', () => ({ match: 100 })],
  ['stores entries slowly', (second) => ({ match: Math.floor(second / 3) })],
  ['receives a snapshot', (at) => ({ snapshot: { index: 90, receivedBytes: at, bytes: 99 } })],
  ['has just returned', (second) => ({ lastContactMs: second < 8 ? 5000 : 20 })],
])('a follower that %s is not stalled', (_, progressAt) => {
  expect(watch(progressAt)).toEqual({ stalledAt: [], warnings: [] });
});

it('a link that is still connecting at one check is not logged, but one that stays cut off is', () => {
  const warningsAfter = (checks: readonly string[][]) => {
    const warn = vi.fn<(text: string) => void>();
    const cutOff = vi.fn();
    const warnings = new LastingWarnings({ warn });
    const health = new HealthWatch(
      { status: node.status, internals: { cutOff } } as never,
      null,
      warnings,
    );
    for (const ids of checks) {
      cutOff.mockReturnValue(ids);
      health.look(0, leader);
      warnings.tick();
    }
    return warn.mock.calls.flat();
  };
  expect(warningsAfter([['n2'], [], ['n2'], []])).toEqual([]);
  expect(warningsAfter([['n2'], ['n2'], ['n2']])).toEqual([expect.stringMatching(/^n2 hears/)]);
});

it("the status has the space of the volume's disk", async () => {
  const health = new HealthWatch(node, tmpdir(), new LastingWarnings({ warn: vi.fn() }));
  await eventually(() => expect(health.status.disk?.sizeBytes).toBeGreaterThan(0));
});
