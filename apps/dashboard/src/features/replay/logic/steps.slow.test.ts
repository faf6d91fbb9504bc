import { expect, test } from 'vitest';
import { recordedElection } from '../../../../test/recorded-election.js';
import { Recorded } from '../../../../test/recorded.js';
import { SimulatedCluster } from '../../../../test/simulated-cluster.js';
import { outcomeAt } from '../../../history/flights/flight.js';
import type { History } from '../../../history/history.js';
import { lastFailover } from '../../../history/timeline/failovers.js';
import type { Replay } from '../../../state/replay.js';
import { replayOf } from './steps.js';

const lastReplay = (history: History) => replayOf(history, lastFailover(history, Infinity)!);
const captions = ({ steps }: Replay) => steps.map(({ title, text }) => `${title}: ${text}`);
const hundredths = Array.from({ length: 100 }, (_, at) => at / 100);

/** Runs a scenario in which n1 leads at first, and returns the replay of its last election. */
async function replayAfter(voters: number, scenario: (cluster: SimulatedCluster) => unknown) {
  let replay: Replay | undefined;
  await SimulatedCluster.run({ voters }, async (cluster) => {
    if (cluster.leader.status.id !== 'n1') void cluster.leader.transferLeadership('n1');
    await cluster.advance(2_000);
    scenario(cluster);
    await cluster.advance(4_000);
    replay = lastReplay(cluster.history);
  });
  return replay!;
}

test('the replay of a kill names the loss, PreVote, RequestVote, the majority and the first commit', async () => {
  const replay = await replayAfter(3, (cluster) => cluster.kill('n1'));
  expect(captions(replay)).toEqual([
    expect.stringMatching(/^Leader lost: The leader n1 was killed\./),
    expect.stringMatching(/^PreVote: (n\d) times out.*trial vote.* (?!\1)n[23] says yes\.$/),
    expect.stringMatching(/^RequestVote: (n\d) starts .*term \d.* (?!\1)n[23] says yes\.$/),
    expect.stringMatching(
      /^Majority: 2 of 3 votes are a majority, so n[23] is the leader\. Each node/,
    ),
    expect.stringMatching(/^First commit: n[23] replicates.* Once a majority stores it/),
  ]);
  expect(replay.hasMessages).toBe(true);
});

test('the replay of a partition names it, and counts only the votes of one side', async () => {
  const all = captions(await replayAfter(5, (cluster) => cluster.isolate('n1', 'n2')));
  expect(all[0]).toMatch(/^Leader lost: A partition cuts off the leader n1\./);
  expect(all.at(-3)).toMatch(/^RequestVote: .* n[345] and n[345] say yes\.$/);
  expect(all.at(-2)).toMatch(/^Majority: 3 of 5 votes/);
});

test('the replay of a leadership transfer has no lost leader and no PreVote', async () => {
  const replay = await replayAfter(3, (cluster) => cluster.leader.transferLeadership('n2'));
  expect(captions(replay).join('\n')).toMatch(
    /^Leadership transfer: The leader n1 .* tells n2 .*\nRequestVote: .*\nMajority: .*\nFirst commit: .*$/,
  );
});

test('a split vote is a step, and without a trace the replay has no messages and no commit', () => {
  const recorded = new Recorded();
  const run = (node: string, ms: number, term: number) =>
    recorded
      .event(node, ms, 'election-timeout', { term: term - 1, lastLeader: null, cause: 'timeout' })
      .event(node, ms + 1, 'election-started', { term, preVote: false, votesNeeded: 2 });
  run('n3', -800, 4);
  run('n2', -799, 4);
  run('n2', -400, 5)
    .event('n2', -390, 'vote-received', { from: 'n3', term: 5, preVote: false, refusal: null })
    .event('n2', -390, 'election-won', { term: 5 });
  const replay = lastReplay(recorded.history);
  expect(captions(replay)).toEqual([
    expect.stringMatching(/^Leader lost: /),
    expect.stringMatching(/^Split vote: n2 and n3 .* term 4/),
    expect.stringMatching(/^RequestVote: n2 starts .*term 5/),
    expect.stringMatching(/^Majority: 2 of 3/),
  ]);
  expect(replay.hasMessages).toBe(false);
});

test('the replay says that the old leader does not know of the new one, until it has stepped down', () => {
  const recorded = new Recorded()
    .event('n2', -400, 'election-timeout', { term: 3, lastLeader: 'n1', cause: 'timeout' })
    .event('n2', -399, 'election-started', { term: 4, preVote: false, votesNeeded: 2 })
    .event('n2', -390, 'election-won', { term: 4 });
  const majority = () => captions(lastReplay(recorded.history)).at(-1);
  expect(majority()).toMatch(/n2 is the leader\. The old leader n1 does not know that yet\.$/);
  recorded.event('n1', -395, 'role-changed', { role: 'follower', term: 3 });
  expect(majority()).not.toMatch(/old leader/);
});

test('a leader that cannot replicate is stalled, not lost', () => {
  const { history } = new Recorded()
    .event('n2', -400, 'election-timeout', { term: 3, lastLeader: 'n1', cause: 'stalled' })
    .event('n2', -399, 'election-started', { term: 4, preVote: false, votesNeeded: 2 })
    .event('n2', -390, 'election-won', { term: 4 });
  expect(captions(lastReplay(history))[0]).toMatch(/^Leader stalled: The leader n1 still sends/);
});

test('a real election plays forwards, and its votes are in flight for much of their step', async () => {
  const { history } = await recordedElection();
  const { steps } = lastReplay(history);
  const times = steps.flatMap(({ timeAt }) => hundredths.map(timeAt));
  expect(times).toEqual(times.toSorted((one, other) => one - other));
  const stepOf = (title: string) => steps.find((step) => step.title === title)!;
  const hasVoteInFlight = (t: number) =>
    history.flights
      .between(times[0]!, t)
      .some(
        (one) =>
          one.message.type.startsWith('vote') && one.receivedAt && outcomeAt(one, t) === 'flying',
      );
  const flying = hundredths.map(stepOf('RequestVote').timeAt).filter(hasVoteInFlight);
  expect(flying.length).toBeGreaterThan(45);
  expect(history.viewAt(times[0]!).leadership.leader).toBeNull();
  expect(history.viewAt(stepOf('Majority').timeAt(0)).leadership.leader).toBe('n3');
});
