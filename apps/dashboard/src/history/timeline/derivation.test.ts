import { expect, test } from 'vitest';
import { frame, killed, leading, process } from '../../../test/fixtures.js';
import { wholeEvent } from '../../../test/whole-event.js';
import { History } from '../history.js';
import { electionsOf } from './elections.js';
import { axisTimes } from '../../features/playback/axis.js';
import { memberChanges } from './memberships.js';
import { timelineOf } from './timeline.js';
import type { ReportedEvent } from './reported-event.js';

type Fields = Readonly<Record<string, unknown>> & { readonly type: string };

/** Events as nodes report them, by time. */
function reported(...events: [t: number, node: string, fields: Fields][]): ReportedEvent[] {
  return events.map(([t, node, fields], at) => ({
    key: String(at),
    t,
    node,
    run: 'a',
    event: wholeEvent({ seq: at, at: t, time: t, text: '', ...fields }),
  }));
}

function happened(...events: [t: number, node: string, fields: Fields][]): History {
  const history = new History();
  for (const { t, node, event } of reported(...events)) {
    history.take({ t, kind: 'events', node, batch: { run: 'a', dropped: 0, events: [event] } });
  }
  return history;
}

const timeout = { type: 'election-timeout', term: 3, lastLeader: 'n1', cause: 'timeout' };
const asking = (term: number, preVote = false) => ({
  type: 'election-started',
  term,
  preVote,
  votesNeeded: 2,
});
const role = (name: string, term = 4) => ({ type: 'role-changed', role: name, term });

test('a refused vote has its reason, and a lost vote is known from its voter', () => {
  const [election] = electionsOf(
    reported(
      [1, 'n2', timeout],
      [2, 'n2', asking(4)],
      [3, 'n2', { type: 'vote-received', from: 'n2', term: 4, preVote: false, refusal: null }],
      [
        4,
        'n1',
        { type: 'vote-cast', candidate: 'n2', term: 4, preVote: false, refusal: 'log-behind' },
      ],
      [
        5,
        'n2',
        { type: 'vote-received', from: 'n1', term: 4, preVote: false, refusal: 'log-behind' },
      ],
      [6, 'n3', { type: 'vote-cast', candidate: 'n2', term: 4, preVote: false, refusal: null }],
    ),
  );
  expect(election?.outcome).toBe('open');
  expect(election?.rounds[0]?.votes).toEqual([
    { voter: 'n2', castAt: 3, t: 3, refusal: null, counted: true },
    { voter: 'n1', castAt: 4, t: 5, refusal: 'log-behind', counted: true },
    { voter: 'n3', castAt: 6, t: 6, refusal: null, counted: false },
  ]);
});

test('elections with a split vote are lost until one is won', () => {
  const elections = electionsOf(
    reported(
      [1, 'n2', timeout],
      [2, 'n2', asking(4)],
      [3, 'n3', timeout],
      [4, 'n3', asking(4)],
      [5, 'n2', timeout],
      [6, 'n2', asking(5)],
      [7, 'n3', role('follower', 5)],
      [8, 'n2', { type: 'election-won', term: 5, tally: 2 }],
    ),
  );
  expect(
    elections.map(({ candidate, term, outcome, until }) => [candidate, term, outcome, until]),
  ).toEqual([
    ['n2', 4, 'lost', 5],
    ['n3', 4, 'lost', 7],
    ['n2', 5, 'won', 8],
  ]);
});

test('a leader that was elected before the first record is known from its first frame', () => {
  const history = happened([2_000, 'n1', { type: 'stepped-down', term: 3, reason: 'lost-quorum' }]);
  history.take({ t: 1_000, kind: 'frame', node: 'n1', frame: frame(leading()) });
  expect(timelineOf(history).tenures).toEqual([
    { key: 'n1/first', node: 'n1', term: 3, from: 1_000, to: 2_000, end: 'lost-quorum' },
  ]);
});

test('a killed leader led until a peer lost its connection, which is before the supervisor reports it', () => {
  const history = happened(
    [1_000, 'n1', role('leader')],
    [1_950, 'n2', { type: 'peer-lost', peer: 'n1' }],
  );
  history.take({ t: 500, kind: 'processes', list: { processes: [process('n1')] } });
  history.take({ t: 1_900, kind: 'frame', node: 'n1', frame: frame(leading()) });
  history.take({ t: 2_000, kind: 'processes', list: { processes: [process('n1', killed)] } });
  expect(timelineOf(history).tenures[0]).toMatchObject({ to: 1_949.999, end: 'killed' });
});

test('a configuration that several nodes report is one change', () => {
  const members = [
    { id: 'n1', role: 'voter' },
    { id: 'n4', role: 'learner' },
  ];
  const configuration = { index: 7, members, outgoing: null };
  const changed = (committed: boolean) => ({
    type: 'configuration-changed',
    configuration,
    committed,
  });
  const history = happened(
    [1, 'n1', changed(false)],
    [2, 'n2', changed(false)],
    [3, 'n1', changed(true)],
    [4, 'n2', changed(true)],
  );
  const { memberships } = timelineOf(history);
  expect(memberships).toEqual([
    { key: 'n1/a/0', t: 1, node: 'n1', index: 7, members, joint: false },
  ]);
  const before = { ...memberships[0]!, members: [{ id: 'n4', role: 'voter' as const }] };
  expect(memberChanges(before, memberships[0]!)).toEqual({
    added: ['n1'],
    removed: [],
    promoted: [],
    demoted: ['n4'],
  });
});

test('a fault lasts until it is healed, and no longer than its node', () => {
  const fault = {
    peer: 'n2',
    direction: 'out',
    effect: { type: 'cut' },
    owner: 'ann',
    ttlMs: 9_000,
  };
  const history = happened(
    [1, 'n1', { type: 'fault-injected', id: 'f1', ...fault }],
    [2, 'n1', { type: 'fault-injected', id: 'f2', ...fault }],
    [3, 'n1', { type: 'fault-healed', id: 'f1', ...fault, why: 'healed' }],
    [9, 'n1', { type: 'started', lastIndex: 0, term: 1 }],
    [10, 'n1', { type: 'fault-injected', id: 'f3', ...fault }],
  );
  expect(timelineOf(history).faults.map(({ from, to }) => [from, to])).toEqual([
    [1, 3],
    [2, 9],
    [10, null],
  ]);
});

test('the ticks of the axis are at round times within the span', () => {
  expect(axisTimes({ from: 900, to: 4_100 }, 4)).toEqual([1_000, 2_000, 3_000, 4_000]);
  expect(axisTimes({ from: 0, to: 0.5 }, 5)).toHaveLength(6);
});

test('the timeline is computed again only after records that can change it', () => {
  const history = happened([1, 'n1', timeout]);
  const before = timelineOf(history);
  history.take({ t: 5, kind: 'link', node: 'n1', link: 'open', problem: null });
  expect(timelineOf(history)).toBe(before);
  const event = { seq: 9, at: 9, time: 9, text: '', ...asking(4) };
  const batch = { run: 'a', dropped: 0, events: [event] };
  history.take({ t: 9, kind: 'events', node: 'n1', batch });
  expect(timelineOf(history).elections[0]?.rounds).toHaveLength(1);
});
