import { expect, test } from 'vitest';
import { frame, leading, status } from '../../test/fixtures.js';
import { Recorded } from '../../test/recorded.js';
import { nodeStateOf } from './cluster/node-state.js';

const connections = [{ id: 'n1', connected: true, error: null, protocol: 2 }];
const following = (id: string) => status(id, { connections, leaderContactMs: 5 });

/** Three nodes without a supervisor. Their last reports are at 0, and n1 leads. */
class ByHand extends Recorded {
  constructor() {
    super();
    const elsewhere = this.nodes.map((id) => ({ id, url: `http://${id}` }));
    this.history.take({ t: this.t(-999), kind: 'processes', list: { processes: [], elsewhere } });
    this.frame('n1', 0, leading());
    for (const id of ['n2', 'n3']) this.frame(id, 0, following(id));
  }

  closes(ms: number): this {
    this.history.take({ t: this.t(ms), kind: 'link', node: 'n1', link: 'closed', problem: null });
    return this;
  }

  lastsUntil(ms: number): this {
    return this.frame('n2', ms, status('n2', { leader: null }));
  }
}

const missed = () => new ByHand().event('n2', 100, 'peer-lost', { peer: 'n1' });
const timeout = { lastLeader: 'n1', cause: 'timeout', term: 3 };
const viewAt = (recorded: Recorded, ms: number) => recorded.history.viewAt(recorded.t(ms));
const shownAt = (recorded: Recorded, ms: number) =>
  nodeStateOf(viewAt(recorded, ms).nodes[0]!).word;

/** A report of n1 arrives at 800. */
function withReport(run: string, sentMs: number) {
  const recorded = missed().closes(800);
  const report = { ...frame(leading(), run), at: recorded.t(sentMs) };
  recorded.history.take({ t: recorded.t(800), kind: 'frame', node: 'n1', frame: report });
  return recorded;
}

test.each([
  ['has just closed its socket', () => missed().closes(105).lastsUntil(200)],
  ['has a last report that arrives late', () => withReport('run of n1', 50)],
  ['is started again immediately', () => withReport('next run', 799)],
  [
    'falls silent',
    () => new ByHand().event('n2', 100, 'election-timeout', timeout).lastsUntil(3000),
  ],
  ['reports again much later', () => missed().frame('n1', 9000, leading())],
])('a leader that %s was unreachable from the moment when a peer missed it', (_, record) => {
  const recorded = record();
  expect([99, 100, 150].map((ms) => shownAt(recorded, ms))).toEqual([
    'leader',
    'unreachable',
    'unreachable',
  ]);
  expect(viewAt(recorded, 150).verdict).toMatchObject({ health: 'no-leader', tolerance: 0 });
});

test.each([
  ['it still reports', () => missed().frame('n1', 250, leading()).lastsUntil(3000)],
  [
    'only the page has lost it, and it hands over',
    () =>
      new ByHand()
        .closes(50)
        .event('n2', 100, 'election-timeout', { ...timeout, cause: 'transfer' })
        .lastsUntil(3000),
  ],
  ['its next report may still come', () => missed().lastsUntil(200)],
  ['only the page has lost it', () => new ByHand().closes(50).lastsUntil(3000)],
  [
    'the peer has connected again',
    () => missed().closes(50).event('n2', 120, 'peer-connected', { peer: 'n1' }).lastsUntil(3000),
  ],
  [
    'another peer still hears it',
    () => missed().closes(50).frame('n3', 140, following('n3')).lastsUntil(3000),
  ],
  ['the view is live, and the last reports name it', () => missed().closes(105)],
  [
    'its supervisor says that it runs',
    () =>
      new Recorded().event('n2', 100, 'peer-lost', { peer: 'n1' }).frame('n2', 3000, status('n2')),
  ],
])('a leader keeps its crown if %s', (_, record) => {
  expect(shownAt(record(), 150)).toBe('leader');
});
