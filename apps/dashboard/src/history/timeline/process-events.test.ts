import type { NodeProcess } from '@quorate/contract';
import { expect, test } from 'vitest';
import { killed, leading, process } from '../../../test/fixtures.js';
import { Recorded } from '../../../test/recorded.js';
import { timelineOf } from './timeline.js';

/** n2 loses n1 once before the last status of n1, and once after it. */
const lostTwice = () =>
  new Recorded()
    .event('n2', 100, 'peer-disconnected', { peer: 'n1' })
    .frame('n1', 500, leading())
    .event('n2', 700, 'peer-disconnected', { peer: 'n1' });

function list(story: Recorded, ms: number, state: Partial<NodeProcess>): void {
  const processes = [process('n1', state)];
  story.history.take({ t: story.t(ms), kind: 'processes', list: { processes } });
}

function dateOfKill(story: Recorded, listedAt: number): number {
  list(story, listedAt, killed);
  return Math.round(timelineOf(story.history).processEvents.at(-1)!.t - story.start);
}

test("an exit that is reported late is dated by the first lost connection after the node's last status", () => {
  expect(dateOfKill(lostTwice(), 9_000)).toBe(700);
});

test('the exit of a paused node is not dated by a connection that the pause has broken', () => {
  const story = lostTwice();
  list(story, 600, { state: 'paused' });
  expect(dateOfKill(story, 9_000)).toBe(9_000);
});

test("an exit while the page was disconnected keeps the supervisor's time", () => {
  const story = lostTwice();
  story.history.take({ t: story.t(600), kind: 'supervisor', link: 'closed' });
  expect(dateOfKill(story, 9_000)).toBe(9_000);
});

test('an exit comes before the next start, also if it is reported after that start', () => {
  const story = new Recorded().event('n1', 0, 'started');
  list(story, 100, {});
  story.event('n1', 5_000, 'started');
  list(story, 5_040, { state: 'stopping' });
  list(story, 5_040, { restarts: 1, startedAt: story.t(4_500) });
  const { processEvents } = timelineOf(story.history);
  expect(processEvents.map(({ what }) => what)).toEqual(['started', 'stopped', 'started']);
});

test('a kill after a restart of the supervisor is not dated by that restart', () => {
  const story = new Recorded();
  list(story, 60_000, { state: 'exited', exitCode: 0 });
  const startedAt = story.t(63_000);
  list(story, 63_000, { state: 'starting', startedAt });
  story.event('n1', 63_500, 'started');
  list(story, 64_000, { startedAt });
  list(story, 80_000, { ...killed, startedAt });
  expect(timelineOf(story.history).processEvents.at(-1)).toMatchObject({
    what: 'killed',
    t: story.t(80_000),
  });
});
