import type { NodeProcess } from '@quorate/contract';
import { expect, test } from 'vitest';
import {
  blank,
  frame,
  killed,
  leading,
  member,
  process,
  status,
  three,
} from '../../../test/fixtures.js';
import { now, observed, observedHistory, type Seen } from '../../../test/observed.js';
import { verdictSaid } from '../../../test/said.js';
import { Story } from '../../../test/story.js';
import { History } from '../history.js';

const dead = (id: string) => ({ process: process(id, killed), ageMs: 5_000 });
const none = { leader: null };

test('three voters that agree are healthy and tolerate one failure', () => {
  const verdict = verdictSaid(observed());
  expect(verdict).toMatchObject({
    health: 'healthy',
    headline: 'Healthy.',
    tolerance: 1,
  });
  expect(verdict.reasons).toContain(
    'n1 leads term 3. 3 of 3 voters are in contact; a write needs 2.',
  );
});

test('a dead follower puts the cluster at risk, and the reason names it and its exit', () => {
  const verdict = verdictSaid(observed({ n3: dead('n3') }));
  expect(verdict).toMatchObject({
    health: 'at-risk',
    headline: 'At risk: n3 is down.',
    tolerance: 0,
  });
});

test("after the leader's exit, there is no leader at once, and an election is due", () => {
  const view = observed({ n1: { ...dead('n1'), words: leading(), ageMs: 50 } });
  const { leadership } = view;
  const verdict = verdictSaid(view);
  expect(leadership.leader).toBeNull();
  expect(verdict.health).toBe('no-leader');
  expect(verdict.headline).toBe('No leader because n1 is down: an election is due.');
});

test('a candidate means that an election is in progress', () => {
  const verdict = verdictSaid(
    observed({
      n1: dead('n1'),
      n2: { words: status('n2', { ...none, role: 'candidate', term: 4 }) },
      n3: { words: status('n3', { ...none, term: 4 }) },
    }),
  );
  expect(verdict.headline).toMatch(/an election is in progress\.$/);
  expect(verdict.reasons).toContain('n2 requests votes in term 4.');
});

test('with too few voters, the quorum is lost, even if a node reports that it leads', () => {
  const verdict = verdictSaid(
    observed({
      n2: dead('n2'),
      n3: { process: process('n3', { state: 'paused' }) },
    }),
  );
  expect(verdict).toMatchObject({
    health: 'quorum-lost',
    headline: 'Quorum lost: 1 of 3 voters available, 2 needed.',
    tolerance: -1,
  });
  expect(verdict.reasons).toEqual([
    'n2 is down.',
    'n3 is paused.',
    'Nothing can be written until one more voter is back.',
  ]);
});

test('a leader needs a quorum that reports it', () => {
  const verdict = verdictSaid(
    observed({
      n2: { words: status('n2', { ...none, term: 4 }) },
      n3: { words: status('n3', { ...none, term: 4 }) },
    }),
  );
  expect(verdict.health).toBe('no-leader');
  expect(verdict.headline).toContain('n1 claims to lead');
  expect(verdict.reasons[0]).toBe('n1 leads term 3. 1 of 3 voters is in contact; a write needs 2.');
});

test('if two nodes report that they lead, the higher term counts', () => {
  const view = observed({
    n2: { words: leading('n2', { term: 4 }) },
    n3: { words: status('n3', { term: 4, leader: leading('n2').leader }) },
  });
  const { leadership } = view;
  const verdict = verdictSaid(view);
  expect(leadership).toMatchObject({ leader: 'n2', confirmed: true, agreeing: ['n2', 'n3'] });
  expect(verdict.headline).toBe('At risk: n1 does not follow n2.');
});

/** n1 leads, and has not had an answer of its followers for so long. */
const unanswered = (lastContactMs: number | null) => {
  const words = leading();
  return { words: { ...words, peers: words.peers.map((peer) => ({ ...peer, lastContactMs })) } };
};

test('a voter that neither this page nor the leader has heard for two seconds does not count as up', () => {
  const n1 = unanswered(2_001);
  expect(observed({ n1, n3: { ageMs: 2_000 } }).verdict.tolerance).toBe(1);
  expect(verdictSaid(observed({ n1, n3: { ageMs: 2_001 } }))).toMatchObject({
    health: 'at-risk',
    headline: 'At risk: n3 is connected but does not report.',
    tolerance: 0,
  });
});

test('a voter that only the leader hears counts as working, with advice only if it has refused this page', () => {
  const history = observedHistory({ n3: { words: null } });
  const closed = { t: now, kind: 'link', node: 'n3', link: 'closed', problem: 'failed' } as const;
  history.take(closed);
  const verdict = verdictSaid(history.viewAt(now));
  expect(verdict).toMatchObject({ health: 'healthy', tolerance: 1 });
  expect(verdict.reasons.at(-1)).toBe('n3 works, but does not report to this page.');
  history.take({ ...closed, refusal: 'origin' });
  expect(verdictSaid(history.viewAt(now)).reasons.at(-1)).toContain('QUORATE_ALLOWED_ORIGINS');
});

test('a voter that stops reporting is said to work only when the leader has heard it since', () => {
  const reasonsAfter = (ageMs: number) =>
    verdictSaid(observed({ n3: { ageMs } })).reasons.join(' ');
  expect(reasonsAfter(2_001)).not.toContain('n3 works');
  expect(reasonsAfter(4_000)).not.toContain('n3 works');
  expect(reasonsAfter(4_001)).toContain('n3 works, but does not report to this page.');
});

test('a voter without a server is no fault while the leader hears it, and never counts as starting', () => {
  const members = [member('n1'), member('n2'), { ...member('n3'), url: null }];
  const history = new History();
  history.take({ t: now, kind: 'supervisor', link: 'open' });
  history.take({ t: now, kind: 'processes', list: { processes: [process('n1'), process('n2')] } });
  for (const words of [leading('n1', { members }), status('n2', { members })]) {
    history.take({ t: now, kind: 'link', node: words.id, link: 'open', problem: null });
    history.take({ t: now, kind: 'frame', node: words.id, frame: frame(words) });
  }
  const view = history.viewAt(now);
  const { health, reasons } = verdictSaid(view);
  expect([health, view.nodes[2]?.liveness]).toEqual(['healthy', 'unreachable']);
  expect(reasons.join(' ')).toContain('n3 works, but has no server');
});

test('voters with a broken disk or an emptied volume do not count for the quorum', () => {
  const n2 = { words: status('n2', { storageFault: 'full' }) };
  expect(verdictSaid(observed({ n2 }))).toMatchObject({
    headline: 'At risk: n2 cannot write to its disk.',
    tolerance: 0,
  });
  const verdict = verdictSaid(observed({ n2, n3: { words: blank('n3') } }));
  expect(verdict.health).toBe('quorum-lost');
  expect(verdict.reasons).toContain('n3 has an empty volume and must join again.');
});

test('five voters with one down are at risk, and tolerate one more failure', () => {
  const members = ['n1', 'n2', 'n3', 'n4', 'n5'].map((id) => member(id));
  const verdict = verdictSaid(
    observed({
      n1: { words: leading('n1', { members }) },
      n2: { words: status('n2', { members }) },
      n3: { words: status('n3', { members }) },
      n4: { words: status('n4', { members }) },
      n5: { ...dead('n5'), words: status('n5', { members }) },
    }),
  );
  expect(verdict).toMatchObject({
    health: 'at-risk',
    headline: 'At risk: n5 is down.',
    tolerance: 1,
  });
});

test('one or two voters tolerate no failure', () => {
  const one = { members: three.slice(0, 1) };
  const alone = observed({
    n1: { words: leading('n1', one) },
    n2: { words: blank('n2') },
    n3: { words: blank('n3') },
  });
  expect(verdictSaid(alone).reasons[0]).toMatch(/^It takes three voters/);
  expect(verdictSaid(alone).reasons).toContain('n2 has not joined yet.');

  const two = { members: three.slice(0, 2) };
  const pair = observed({
    n1: { words: leading('n1', two) },
    n2: { words: status('n2', two) },
    n3: { words: blank('n3') },
  });
  expect(pair.verdict).toMatchObject({ health: 'at-risk', tolerance: 0 });
});

test('a learner is no voter', () => {
  const members = [...three.slice(0, 2), member('n3', 'learner')];
  const view = observed({
    n1: { words: leading('n1', { members }) },
    n2: { words: status('n2', { members }) },
    n3: { words: status('n3', { members }) },
  });
  const { availability } = view;
  const verdict = verdictSaid(view);
  expect(availability).toMatchObject({ voters: ['n1', 'n2'], quorum: 2 });
  expect(verdict.reasons).toContain('n3 is a learner: it gets the log, but does not vote.');
});

test('a cluster that is being bootstrapped waits for its election, and has not lost its quorum', () => {
  const n1 = { words: status('n1', { ...none, lastIndex: 1 }) };
  expect(
    observed({ n1, n2: { words: blank('n2') }, n3: { words: blank('n3') } }).verdict.health,
  ).toBe('no-leader');
});

test('a leader is not cut off from followers that only fail to connect to it', () => {
  const connections = [{ id: 'n1', connected: false, error: 'refused', protocol: null }];
  const view = observed({
    n2: { words: status('n2', { connections }) },
    n3: { words: status('n3', { connections }) },
  });
  expect(view.availability).toMatchObject({ leader: 'n1', groups: [['n1', 'n2', 'n3']] });
});

test('blank nodes are an empty cluster', () => {
  const verdict = verdictSaid(
    observed({
      n1: { words: blank('n1') },
      n2: { words: blank('n2') },
      n3: { words: blank('n3') },
    }),
  );
  expect(verdict).toMatchObject({ health: 'empty', headline: 'No cluster yet.', tolerance: null });
});

test('blank nodes with a list of initial members say what they wait for, and ask for no bootstrap', () => {
  const awaited = 'All initial members respond, and n1 bootstraps the cluster.';
  const [n1, n2, n3] = three.map(({ id }) => ({ words: { ...blank(id), awaited } }));
  expect(verdictSaid(observed({ n1: n1!, n2: n2!, n3: n3! })).reasons).toEqual([awaited]);
});

test('a node that another cluster has stopped says so first, whichever cluster the page shows', () => {
  const unreadiness = 'n2 does not serve, because a recovery has replaced its cluster.';
  const stopped = { ...status('n2'), leader: null, removed: true, unreadiness };
  for (const words of [stopped, { ...stopped, clusterId: 'replaced' }]) {
    expect(verdictSaid(observed({ n2: { words } })).reasons[0]).toBe(unreadiness);
  }
});

test('a node says what it waits for only three seconds after its start', () => {
  const awaited = 'n2 and n3 do not respond.';
  const verdictAfter = (ms: number) =>
    verdictSaid(new Story({ ...blank('n1'), awaited }).happens(ms, 'n1', 'started').view);
  expect(verdictAfter(2_999)).toMatchObject({ headline: 'The nodes are starting…', reasons: [] });
  expect(verdictAfter(3_000)).toMatchObject({ headline: 'No cluster yet.', reasons: [awaited] });
});

test('before the list of nodes arrives, the status names no server, because the playground has none', () => {
  expect(verdictSaid(new History().viewAt(now)).reasons).toEqual([
    'Waiting for the list of nodes.',
  ]);
});

test('without data, the page is connecting', () => {
  const history = new History();
  const verdict = () => verdictSaid(history.viewAt(now));
  const started = (processes: NodeProcess[]) =>
    history.take({ t: now, kind: 'processes', list: { processes } });
  expect(verdict().health).toBe('connecting');
  history.take({ t: now, kind: 'supervisor', link: 'open' });
  started([process('n1', { state: 'starting' })]);
  expect(verdict().headline).toBe('The nodes are starting…');
  started([]);
  expect(verdict().headline).toBe('No nodes.');
});

test('without the supervisor, only nodes with a recent status count as live', () => {
  const history = new History();
  const processes = three.map(({ id }) => process(id));
  history.take({ t: now, kind: 'processes', list: { processes } });
  history.take({ t: now, kind: 'supervisor', link: 'closed' });
  expect(history.viewAt(now).verdict.health).toBe('disconnected');
  for (const words of [unanswered(null).words, status('n2')]) {
    const { id: node } = words;
    history.take({ t: now, kind: 'link', node, link: 'open', problem: null });
    history.take({ t: now, kind: 'frame', node, frame: frame(words) });
  }
  const problem = 'transport close';
  history.take({ t: now, kind: 'link', node: 'n3', link: 'closed', problem });
  const verdict = verdictSaid(history.viewAt(now + 10));
  expect(verdict).toMatchObject({ health: 'at-risk', tolerance: 0 });
  expect(verdict.headline).toBe('At risk: n3 cannot be reached.');
});

test('a node that may be stopping is not taken for a broken link', () => {
  const lost = (id: string) => ({
    words: status(id, {
      connections: [
        { id: id === 'n2' ? 'n3' : 'n2', connected: false, error: 'closed', protocol: 2 },
      ],
    }),
  });
  const headline = (seen: Record<string, Seen>) => verdictSaid(observed(seen)).headline;
  expect(headline({ n3: lost('n3') })).toBe('At risk: n3 cannot reach n2.');
  expect(headline({ n2: { ageMs: 5_000 }, n3: lost('n3') })).toBe('At risk: n3 cannot reach n2.');
  expect(headline({ n2: lost('n2'), n3: lost('n3') })).toContain('cannot exchange messages');
});

test.each([
  [{ ignoredTokenLines: [2, 5] }, 'gives no access in lines 2 and 5.'],
  [{ isTokensFileInvalid: true }, 'was rejected, so new tokens and roles have no effect there.'],
])('a tokens file with %j puts the cluster at risk, and the node is named', (fields, text) => {
  const verdict = verdictSaid(observed({ n2: { words: status('n2', fields) } }));
  expect(verdict.headline).toBe(`At risk: the tokens file of n2 ${text}`);
  expect(verdict.reasons).toContain(
    'Correct the tokens file before the next start. The log of the node has the reason.',
  );
});

test('a rejected certificate file puts the cluster at risk, and the node is named', () => {
  const words = status('n2', { isCertificateFileInvalid: true });
  expect(verdictSaid(observed({ n2: { words } })).headline).toMatch(
    /^At risk: .*TLS files of n2 were rejected/,
  );
});

test('the advice for a full store names the members that set the quota', () => {
  const cause = { kind: 'heap' as const, members: ['n2', 'n3'] };
  const words = { ...leading(), quota: { usedBytes: 100, limitBytes: 100, cause } };
  expect(verdictSaid(observed({ n1: { words } })).reasons.join()).toContain('is free on n2, n3.');
});

test('while no running node can be reached, the verdict says why the last attempt failed', () => {
  const history = new History();
  history.take({ t: now, kind: 'supervisor', link: 'open' });
  history.take({ t: now, kind: 'processes', list: { processes: [process('n1')] } });
  history.take({ t: now, kind: 'link', node: 'n1', link: 'closed', problem: 'no answer in 2 s' });
  expect(verdictSaid(history.viewAt(now)).reasons).toContain('Last attempt: no answer in 2 s.');
});

test.each([
  [undefined, /^(?!.*npm start).*the command that you used before/],
  ['origin', /^Start the dashboard with QUORATE_ALLOWED_ORIGINS/],
] as const)(
  'advice about a lost supervisor fits any way to start it (cause: %s)',
  (refusal, advice) => {
    const history = new History();
    history.take({ t: now, kind: 'supervisor', link: 'closed', refusal });
    expect(verdictSaid(history.viewAt(now)).reasons.join(' ')).toMatch(advice);
  },
);
