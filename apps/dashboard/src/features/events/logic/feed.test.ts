import { expect, test } from 'vitest';
import { killed, process } from '../../../../test/fixtures.js';
import { now } from '../../../../test/observed.js';
import { recordedElection } from '../../../../test/recorded-election.js';
import { Recorded } from '../../../../test/recorded.js';
import { SimulatedCluster } from '../../../../test/simulated-cluster.js';
import { Story } from '../../../../test/story.js';
import type { History } from '../../../history/history.js';
import { say } from '../../../text/phrases.js';
import { eventWords } from '../words.js';
import { causeOf, feedOf, statementOf } from './feed.js';
import { inspectionOf } from './inspection.js';

const linesSince = (history: History, from: number, to = Date.now()) =>
  feedOf(history, { span: { from, to } });

/** Oldest first. */
const sentences = (...span: Parameters<typeof linesSince>) =>
  linesSince(...span)
    .map((line) => say(eventWords.sentences, statementOf(line)))
    .reverse();

/** Runs a scenario in which n1 leads at first, and returns the sentences about it. */
async function commentary(
  voters: number,
  scenario: (cluster: SimulatedCluster) => Promise<unknown>,
): Promise<string[]> {
  let said: string[] = [];
  await SimulatedCluster.run({ voters, limits: { trailingEntries: 0 } }, async (cluster) => {
    if (cluster.leader.status.id !== 'n1') void cluster.leader.transferLeadership('n1');
    await cluster.settle();
    const from = Date.now();
    await scenario(cluster);
    said = sentences(cluster.history, from);
  });
  return said;
}

const inOrder = (...parts: string[]) => new RegExp(parts.join('.*'), 's');

test('a write is appended, stored and committed', async () => {
  expect((await commentary(3, (cluster) => cluster.write())).join(' ')).toMatch(
    /^n1 appends entry (\d+)\. n2 and n3 store entry \1\. A majority has entry \1: n1 commits it\.$/,
  );
});

test('many writes take two lines', async () => {
  const said = await commentary(3, async (cluster) => {
    for (let writes = 0; writes < 20; writes += 1) await cluster.write(20);
  });
  const [, from, to] = /^n1 appends entries (\d+) to (\d+)\.$/.exec(said[0] ?? '') ?? [];
  expect([said.length, Number(to) - Number(from) + 1]).toEqual([2, 20]);
});

test('the cause of a long outage stays, and its repeated elections are one line with a count', async () => {
  const said = await commentary(4, async (cluster) => {
    cluster.isolate('n1', 'n2');
    for (let round = 0; round < 4; round += 1) await cluster.settle();
    const lines = linesSince(cluster.history, -Infinity);
    expect(causeOf(lines, cluster.view)?.content.kind).toBe('fault');
    expect(Math.max(...lines.map(({ counts }) => counts.get('n3') ?? 0))).toBeGreaterThan(15);
  });
  expect(said[0]).toBe('The network is cut between n1, n2 | n3, n4.');
  expect(said).toContain('n1 steps down: no majority answers it.');
  expect(said.length).toBeLessThan(7);
});

test('a leader that was cut off removes its entry and catches up, after the network is healed', async () => {
  const said = await commentary(3, async (cluster) => {
    cluster.isolate('n1');
    await cluster.write();
    await cluster.settle();
    cluster.heal();
    await cluster.settle();
  });
  expect(said.join('\n')).toMatch(
    inOrder(
      'is cut',
      'n1 appends',
      'waiting for n1',
      'A majority answers yes',
      'votes for',
      'wins with 2 votes',
      'is healed',
      'n1 follows',
      'n1 removes entry',
      'n1 catches up on entr',
    ),
  );
});

test('a follower catches up with a snapshot', async () => {
  const said = await commentary(3, async (cluster) => {
    cluster.isolate('n3');
    await cluster.settle();
    await cluster.write();
    void cluster.leader.snapshot();
    await cluster.settle();
    cluster.heal();
    await cluster.settle();
  });
  expect(said.join('\n')).toMatch(
    inOrder('n1 takes a snapshot', 'n1 sends a snapshot', 'n3 catches up to entry'),
  );
});

test('a refused vote has its reason, and appears once', async () => {
  const said = await commentary(3, async (cluster) => {
    cluster.cut([{ from: 'n1', to: 'n3' }]);
    await cluster.settle();
  });
  expect(said.filter((one) => one.includes('refuse'))).toEqual([
    'n1 and n2 refuse n3: there is a leader.',
  ]);
});

test('a handover has no pre-vote', async () => {
  const said = await commentary(3, (cluster) =>
    Promise.all([cluster.leader.transferLeadership('n2'), cluster.advance(500)]),
  );
  expect(said.join('\n')).toMatch(
    inOrder(
      '^n1 hands leadership over to n2',
      'no pre-vote.\nn2 starts term',
      'n1 steps down',
      'n2 wins',
    ),
  );
});

test('a joint configuration is committed by both majorities before it ends', async () => {
  const said = await commentary(5, (cluster) =>
    Promise.all([cluster.leader.membership.change({ remove: ['n4', 'n5'] }), cluster.advance(500)]),
  );
  expect(said.join('\n')).toMatch(
    inOrder(
      'n4 and n5 leave',
      'Majorities of the old and the new',
      'The joint configuration ends',
      'A majority has',
    ),
  );
});

test('a node is resumed before it steps down, although the supervisor reports it later', () => {
  const { history } = new Story()
    .process(9_000, process('n1', { state: 'paused' }))
    .happens(1_020, 'n1', 'stepped-down', { term: 3, reason: 'higher-term' })
    .process(1_000, process('n1'));
  expect(sentences(history, 0, now).join()).toMatch(
    inOrder('was paused', 'was resumed', 'steps down'),
  );
});

test('a recorded failover gives causes before effects, and leads to its messages', async () => {
  const { history, header } = await recordedElection();
  expect(sentences(history, header.from, header.to).join()).toMatch(
    inOrder(
      'n1 was killed',
      'the connection to n1',
      'wins with 2 votes',
      'n1 started',
      'n1 follows',
    ),
  );
  const campaign = linesSince(history, header.from, header.to).find(
    ({ content }) => content.kind === 'campaign',
  );
  const flight = history.flights.find(inspectionOf(history, campaign!)?.message ?? '');
  expect(flight?.message).toMatchObject({ type: 'vote-request', preVote: false });
});

test('a leader wins before it appends, although its trace has an earlier time than its events', () => {
  const recorded = new Recorded()
    .event('n2', 0, 'election-started', { term: 4 })
    .trace('n2', 9, { kind: 'log', whole: false, runs: [[11, 11, 4]] })
    .event('n2', 10, 'election-won', { term: 4 })
    .event('n2', 10, 'role-changed', { role: 'leader', term: 4 })
    .event('n2', 10, 'leader-changed', { leader: 'n2', term: 4 });
  expect(sentences(recorded.history, 0).join()).toMatch(inOrder('n2 wins', 'n2 appends entry 11'));
});

test('closed connections are a lasting failure, unless a process event explains them', () => {
  const story = new Story();
  for (const node of ['n1', 'n2']) {
    story
      .happens(9_000, node, 'peer-connected', { peer: 'n3' })
      .happens(5_000, node, 'peer-disconnected', { peer: 'n3' });
  }
  const lasting = () => sentences(story.history, now - 1_000, now);
  expect(lasting()).toEqual(['The connections between n1, n2 | n3 are lost.']);
  story.process(4_900, process('n3', killed));
  expect(lasting()).toEqual(['n3 was killed.']);
});

test('a former leader steps down before it follows, although another node has followed earlier', () => {
  const { history } = new Recorded()
    .event('n2', 0, 'role-changed', { role: 'leader', term: 4 })
    .event('n3', 1, 'leader-changed', { leader: 'n2', term: 4 })
    .event('n1', 2, 'stepped-down', { term: 3 })
    .event('n1', 3, 'leader-changed', { leader: 'n2', term: 4 });
  expect(sentences(history, 0).join()).toMatch(
    inOrder('n3 follows', 'n1 steps down', 'n1 follows'),
  );
});

test('a follower that gets an entry well after its commit has its own line', () => {
  const mark = (commit: number) =>
    ({ kind: 'mark', last: 11, durable: 11, commit, applied: 10 }) as const;
  const { history } = new Recorded()
    .trace('n1', 0, mark(10))
    .trace('n2', 5, { kind: 'log', whole: false, runs: [[11, 11, 3]] })
    .trace('n1', 10, mark(11))
    .trace('n3', 100, { kind: 'log', whole: false, runs: [[11, 11, 3]] });
  expect(sentences(history, 0).join()).toMatch(inOrder('n2 stores', 'commits it', 'n3 stores'));
});

test('entries that a restarted node reads from its own disk are no news', () => {
  const { history } = new Recorded()
    .trace('n2', 0, { kind: 'mark', last: 6, durable: 6, commit: 6, applied: 6 })
    .event('n2', 100, 'started', { lastIndex: 8 })
    .trace('n2', 200, { kind: 'log', whole: true, runs: [[1, 10, 3]] });
  expect(sentences(history, 0)).toEqual(['n2 started.', 'n2 catches up on entries 9 to 10.']);
});
