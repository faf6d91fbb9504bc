import type { NodeStatus } from '@quorate/contract';
import { fc, runs, test } from '@quorate/test-kit/properties';
import { expect } from 'vitest';
import { frame, killed, member, process, status } from '../../../test/fixtures.js';
import { now } from '../../../test/observed.js';
import { verdictSaid } from '../../../test/said.js';
import { History } from '../history.js';
import { refusals } from './observation.js';

const limitBytes = 2 ** 23;

const mostly = <T, Other>(usual: T, other: fc.Arbitrary<Other>) =>
  fc.oneof({ arbitrary: fc.constant(usual), weight: 3 }, other);
const access = fc.constantFrom(...refusals, 'no-route' as const, 'silent' as const);

const worlds = fc.noBias(
  fc.record({
    nodes: fc.array(
      fc.record({
        /** The side of a partition; null for a node that is down. */
        side: mostly(0, fc.constantFrom(1, null)),
        access: mostly('open' as const, access),
      }),
      { minLength: 3, maxLength: 7 },
    ),
    /** Overrides the access to each node. */
    accessToAll: mostly(null, access),
    isElecting: mostly(false, fc.constant(true)),
    isSupervised: fc.boolean(),
    /** Whether the page saw the cluster when it was still healthy. */
    wasOpen: fc.boolean(),
    share: fc.constantFrom(null, 0, 0.79, 0.81, 0.98, 0.995, 1, 1.2),
  }),
);
type World = typeof worlds extends fc.Arbitrary<infer T> ? T : never;

/** What is true in a world, and what the page has heard of it. */
function observe({ accessToAll, isElecting, isSupervised, wasOpen, share, ...world }: World) {
  const nodes = world.nodes.map(({ side, access: own }, at) => ({
    id: `n${at + 1}`,
    side,
    access: accessToAll ?? own,
  }));
  const sideOf = (side: number | null) => nodes.filter((node) => node.side === side);
  const majority = [sideOf(0), sideOf(1)].find(({ length }) => length > nodes.length / 2);
  const leader = isElecting ? undefined : majority?.at(-1);

  function statusOf(self: (typeof nodes)[number]): NodeStatus {
    const others = nodes.filter((node) => node !== self);
    const follower = { state: 'replicate', match: 10, next: 11, inflight: 0 } as const;
    return status(self.id, {
      members: nodes.map(({ id }) => member(id)),
      role: self === leader ? 'leader' : 'follower',
      leader: self.side === leader?.side ? member(leader.id) : null,
      peers: (self === leader ? others : []).map(({ id, side }) => ({
        id,
        ...follower,
        snapshot: null,
        lastContactMs: side === self.side ? 20 : 9_000,
      })),
      connections: others.map(({ id, side }) => ({
        id,
        connected: side === self.side,
        error: side === self.side ? null : 'refused',
        protocol: 2,
      })),
      quota: {
        usedBytes: (share ?? 1) * limitBytes,
        limitBytes: share === null ? null : limitBytes,
      },
    });
  }

  const history = new History();
  const t = now - 60_000;
  const processes = nodes.map(({ id, side }) => process(id, side === null ? killed : {}));
  const list = isSupervised ? { processes } : { processes: [], elsewhere: processes };
  history.take({ t, kind: 'supervisor', link: 'open' });
  history.take({ t, kind: 'processes', list });
  for (const self of nodes) {
    const { id: node, side, access: how } = self;
    const isSeen = side !== null && how === 'open';
    const refusal = refusals.find((each) => side !== null && each === how);
    history.take({
      t,
      kind: 'link',
      node,
      link: isSeen || how === 'silent' ? 'open' : 'closed',
      problem: null,
      refusal,
    });
    for (const at of [...(wasOpen ? [t] : []), ...(isSeen ? [now - 2_000, now] : [])]) {
      history.take({ t: at, kind: 'frame', node, frame: frame(statusOf(self)) });
    }
  }
  const up = nodes.filter(({ side }) => side !== null);
  return {
    verdict: verdictSaid(history.viewAt(now)),
    hasQuorum: majority !== undefined,
    hasLeader: leader !== undefined,
    isWhole: majority?.length === nodes.length,
    seesAll: nodes.every(({ side, access: how }) =>
      side === null ? isSupervised : how === 'open',
    ),
    seesMajority:
      (majority ?? []).filter((node) => node.access === 'open').length > nodes.length / 2,
    seesAny: up.some((node) => node.access === 'open'),
    seesLeadersSide: (majority ?? []).some((node) => node.access === 'open'),
    isAnyUp: up.length > 0,
    refuses: (how: string) => up.some((node) => node.access === how),
  };
}

test.prop([worlds], { numRuns: runs(1_000) })(
  'the verdict is true, or unknown because of something that the page cannot see',
  (world) => {
    const { verdict, hasQuorum, hasLeader, isWhole, ...page } = observe(world);
    const share = world.share ?? 0;
    const mayBeUnknown = !page.isAnyUp || !(page.seesAll || page.seesMajority);
    const isTrue = {
      healthy: hasLeader && isWhole && share < 0.8,
      'at-risk': hasLeader && share < 0.99 && (!isWhole || share >= 0.8),
      full: hasLeader && share >= 0.99,
      'no-leader': hasQuorum && !hasLeader,
      'quorum-lost': !hasQuorum,
      unknown: mayBeUnknown,
      'no-quorum-seen': page.seesAny && !page.seesLeadersSide,
      connecting: mayBeUnknown,
      empty: false,
      disconnected: false,
    };
    const text = [verdict.headline, ...verdict.reasons].join(' ');
    expect(isTrue[verdict.health], text).toBe(true);
    if (verdict.tolerance !== null && page.seesAny) {
      expect(text.includes('QUORATE_QUOTA')).toBe(share >= 0.8);
    }
    if (text.includes('ALLOWED_ORIGINS')) expect(page.refuses('origin')).toBe(true);
    if (page.refuses('token')) expect(text).toContain('Enter a token');
  },
);

test.each([
  ['are down', 'open'],
  ['fall silent', 'silent'],
] as const)('without a supervisor, the last node says what it knows if two others %s', (_, how) => {
  const { verdict } = observe({
    nodes: [0, null, null].map((side) => ({ side, access: side === null ? how : 'open' })),
    accessToAll: null,
    isElecting: false,
    isSupervised: false,
    wasOpen: true,
    share: null,
  });
  expect(verdict.headline).toBe('No quorum seen: n1 has no leader and cannot reach n2 and n3.');
});

test('there are no nodes only after the supervisor has said so', () => {
  const history = new History();
  const headline = () => history.viewAt(now).verdict.headline.kind;
  history.take({ t: now - 3, kind: 'supervisor', link: 'open' });
  expect(headline()).toBe('connecting');
  history.take({ t: now - 2, kind: 'processes', list: { processes: [], elsewhere: [] } });
  expect(headline()).toBe('connecting');
  history.take({ t: now - 1, kind: 'processes', list: { processes: [] } });
  expect(headline()).toBe('no-nodes');
});
