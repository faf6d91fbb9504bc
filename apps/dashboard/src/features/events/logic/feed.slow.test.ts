import { expect, test } from 'vitest';
import { killed, member, process, three } from '../../../../test/fixtures.js';
import { now } from '../../../../test/observed.js';
import { recordedElection } from '../../../../test/recorded-election.js';
import { SimulatedCluster } from '../../../../test/simulated-cluster.js';
import { Story } from '../../../../test/story.js';
import type { History } from '../../../history/history.js';
import { feedOf } from './feed.js';

/** Oldest first. */
const textsOf = (history: History, from = 0, until = Infinity) =>
  feedOf(history, until)
    .filter(({ t }) => t >= from)
    .map(({ text }) => text)
    .reverse();

/** Runs a scenario in which n1 leads at first, and returns the lines about it. */
async function feedAbout(
  voters: number,
  scenario: (cluster: SimulatedCluster) => Promise<unknown>,
): Promise<string> {
  let texts: string[] = [];
  await SimulatedCluster.run({ voters, limits: { trailingEntries: 0 } }, async (cluster) => {
    if (cluster.leader.status.id !== 'n1') void cluster.leader.transferLeadership('n1');
    await cluster.settle();
    // The page sees only what happens while the nodes report.
    await cluster.advance(200);
    const from = Date.now() - 1;
    await scenario(cluster);
    texts = textsOf(cluster.history, from);
  });
  return texts.join('\n');
}

test('a killed leader and its successor have one line', async () => {
  const feed = await feedAbout(3, (cluster) => {
    cluster.kill('n1');
    return cluster.advance(4_000);
  });
  expect(feed).toMatch(/^n1 was killed; n[23] elected after [\d.]+ m?s$/);
});

test('a partition and its failover have one line, which counts from the last answer of a majority', async () => {
  let withoutLeaderMs = 0;
  const feed = await feedAbout(5, async (cluster) => {
    const { term } = cluster.leader.status;
    cluster.isolate('n1', 'n2');
    for (; (cluster.view.leadership.term ?? 0) === term; withoutLeaderMs += 50) {
      await cluster.advance(50);
    }
    await cluster.advance(4_000);
  });
  const line = /^Partition injected: n1, n2 \| n3, n4, n5; n[345] elected after ([\d.]+) (m?s)$/;
  expect(feed).toMatch(line);
  const [, figure, unit] = line.exec(feed)!;
  expect(Math.abs(Number(figure) * (unit === 's' ? 1_000 : 1) - withoutLeaderMs)).toBeLessThan(200);
});

test('the pre-votes of a long outage have no lines, and its end has its whole duration', async () => {
  const feed = await feedAbout(4, async (cluster) => {
    cluster.isolate('n1', 'n2');
    await cluster.advance(12_000);
    cluster.heal();
    await cluster.advance(4_000);
  });
  expect(feed.split('\n')).toEqual([
    'Partition injected: n1, n2 | n3, n4',
    'n1 stepped down: it lost its quorum',
    'Network healed: n1, n2 | n3, n4',
    expect.stringMatching(/^n\d leads term \d, after 1[2-5]\.\d s without a working leader$/),
  ]);
});

test('a failover that the page has not seen has no duration', async () => {
  const feed = await feedAbout(3, (cluster) => {
    cluster.isolate('n1');
    return cluster.settle();
  });
  expect(feed).toMatch(/^Partition injected: n1 \| n2, n3; n[23] leads term \d$/);
});

test('a handover has one line', async () => {
  const feed = await feedAbout(3, (cluster) =>
    Promise.all([cluster.leader.transferLeadership('n2'), cluster.advance(500)]),
  );
  expect(feed).toBe('n1 transferred leadership to n2');
});

test('a joint configuration and its end have one line', async () => {
  const feed = await feedAbout(5, (cluster) =>
    Promise.all([cluster.leader.membership.change({ remove: ['n4', 'n5'] }), cluster.advance(500)]),
  );
  expect(feed).toBe('n4 and n5 were removed');
});

test('a new node has one line, from its start to its vote', () => {
  const story = new Story();
  const configure = (agoMs: number, index: number, ...added: unknown[]) =>
    story.happens(agoMs, 'n1', 'configuration-changed', {
      configuration: { index, members: [...three, ...added], outgoing: null },
    });
  story.happens(3_000, 'n4', 'started');
  configure(50_000, 1);
  configure(2_000, 2, { ...member('n4'), role: 'learner' });
  configure(1_000, 3, member('n4'));
  expect(textsOf(story.history)).toEqual(['n4 joined as a voter']);
  expect(textsOf(story.history, 0, now - 1_500)).toEqual(['n4 joined as a learner']);
  expect(textsOf(story.history, 0, now - 2_500)).toEqual(['n4 started']);
});

test.each([
  ['each promotion also adds the next learner', 'l vl vvl vvv'],
  ['all are added before the first promotion', 'l ll lll vll vvl vvv'],
])('when several nodes join in a row, each is listed once as a voter: %s', (_name, steps) => {
  const story = new Story();
  for (const [at, roles] of ['', ...steps.split(' ')].entries()) {
    const added = roles.split('').map((role, place) => ({
      ...member(`n${place + 4}`),
      role: role === 'v' ? 'voter' : 'learner',
    }));
    story.happens(50_000 - at * 1_000, 'n1', 'configuration-changed', {
      configuration: { index: at + 1, members: [...three, ...added], outgoing: null },
    });
  }
  expect(textsOf(story.history)).toEqual(['n4', 'n5', 'n6'].map((id) => `${id} joined as a voter`));
});

test('a restart has one line, although the supervisor never reports the end of the old process', () => {
  const { history } = new Story()
    .process(3_000, process('n2', { state: 'starting', restarts: 1 }))
    .happens(2_000, 'n2', 'started');
  expect(textsOf(history)).toEqual(['n2 was restarted']);
});

test('lines have distinct keys, even if a clock difference gives their events the same time', () => {
  const story = new Story();
  for (const id of ['n2', 'n3', 'n2']) {
    story.process(3_000, process(id, { state: 'paused' })).process(3_000, process(id));
  }
  const keys = feedOf(story.history, Infinity).map(({ key }) => key);
  expect(keys.length).toBeGreaterThan(2);
  expect(keys).toEqual([...new Set(keys)]);
});

test('a recording of an earlier release has its failover, and the past does not show its end yet', async () => {
  const { history, header } = await recordedElection();
  expect(textsOf(history, header.from).slice(-2)).toEqual([
    expect.stringMatching(/^n1 was killed; n3 elected after \d+ ms$/),
    'n1 started',
  ]);
  const killedAt = feedOf(history, Infinity).find(({ kind }) => kind === 'killed')!.t;
  expect(textsOf(history, header.from, killedAt).at(-1)).toBe('n1 was killed');
});

test('closed connections have a line, unless a process event explains them', () => {
  const story = new Story();
  for (const node of ['n1', 'n2']) {
    story
      .happens(9_000, node, 'peer-connected', { peer: 'n3' })
      .happens(5_000, node, 'peer-disconnected', { peer: 'n3' });
  }
  expect(textsOf(story.history, now - 6_000)).toContain('n1 and n2 lost their connections to n3');
  story.process(4_900, process('n3', killed));
  expect(textsOf(story.history).filter((text) => text.includes('n3'))).toEqual(['n3 was killed']);
});

test('when two of three nodes die, the line says that the third has lost them', () => {
  const story = new Story();
  for (const peer of ['n2', 'n3']) story.happens(9_000, 'n1', 'peer-connected', { peer });
  for (const peer of ['n2', 'n3']) story.happens(5_000, 'n1', 'peer-disconnected', { peer });
  expect(textsOf(story.history)).toContain('n1 lost its connections to n2 and n3');
});

test.each([
  ['n2-n1 n3-n1', 'n2 and n3 restored their connections to n1'],
  ['n1-n3 n1-n4 n2-n3 n2-n4', 'Connections restored: n1, n2 | n3, n4'],
  ['n1-n2', 'Connections restored: n1'],
])('a line names a node only if it alone is part of all changed links: %s', (links, text) => {
  const story = new Story();
  for (const [step, type] of ['peer-connected', 'peer-disconnected', 'peer-connected'].entries()) {
    for (const [node, peer] of links.split(' ').map((link) => link.split('-'))) {
      story.happens(9_000 - step * 3_000, node!, type, { peer });
    }
  }
  expect(textsOf(story.history).join()).toContain(text);
});

test('warnings that take turns have one line each, and missing events have one', () => {
  const story = new Story();
  for (const agoMs of [900, 700]) {
    story
      .happens(agoMs, 'n1', 'write-failed', { text: 'the disk is full' })
      .happens(agoMs - 100, 'n1', 'bad-message', { text: 'a bad message' });
  }
  story.happens(500, 'n2', 'stopping').happens(400, 'n1', 'stopping');
  expect(textsOf(story.history)).toEqual([
    'n1: the disk is full',
    'n1: a bad message',
    'n1: 1 event did not reach this page',
  ]);
});

test('the output of busy nodes does not push out a kill', () => {
  const story = new Story().process(3_000, process('n3', killed));
  for (let at = 0; at < 3_000; at++) story.process(-250 * at, process('n1', { log: [`${at}`] }));
  expect(textsOf(story.history)).toEqual(['n3 was killed']);
});

test('events that a node had dropped before the page was opened have no line', () => {
  const story = new Story();
  for (const node of ['n1', 'n2', 'n1']) story.happens(90_000, node, 'stopping');
  expect(textsOf(story.history)).toEqual([]);
});
