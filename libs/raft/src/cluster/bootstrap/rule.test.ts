import { describe, expect, it } from 'vitest';
import { quietMs } from '../../driver/options.js';
import type { LocalIdentity, FoundingClaim, InitialMember } from '../../transport/hello-parts.js';
import type { NotAMember, Obstacle } from './obstacle.js';
import { decideBootstrap, type EmptyNode, type BootstrapDecision, type Reply } from './rule.js';

const listOf = (...ids: readonly string[]): InitialMember[] =>
  ids.map((id) => ({ id, address: `${id}:1` }));
const three = listOf('n1', 'n2', 'n3');

type Claims = Partial<FoundingClaim & Pick<LocalIdentity, 'clusterId'>>;

/** A node whose volume is empty. */
function empty(nodeId: string, { clusterId = null, ...claims }: Claims = {}): EmptyNode {
  const founding = { initialMembers: three, contactedBy: null, ...claims };
  return { nodeId, incarnation: `volume-${nodeId}`, clusterId, attributes: {}, founding };
}

/** A node that has a log. */
function member(nodeId: string, clusterId: string): LocalIdentity {
  return { nodeId, incarnation: `volume-${nodeId}`, clusterId, attributes: {} };
}

const silent: Reply = { error: 'no answer' };

function decide(
  self: EmptyNode,
  others: Readonly<Record<string, LocalIdentity | Reply>>,
  listeningMs = 60_000,
  metCluster: NotAMember | null = null,
): BootstrapDecision {
  const replies = Object.entries(others).map(([id, other]): [string, Reply] => [
    id,
    'nodeId' in other ? { identity: other } : other,
  ]);
  return decideBootstrap({
    self,
    hasListened: listeningMs >= quietMs,
    replies: new Map(replies),
    metCluster,
  });
}

const waitsFor = (obstacle: Partial<Obstacle>) => ({ type: 'wait', obstacle });

describe('decideBootstrap', () => {
  it('lets the first listed member bootstrap a cluster with all of them as voters if all are empty', () => {
    const decision = decide(empty('n1'), { n2: empty('n2'), n3: empty('n3') });
    expect(decision).toMatchObject({ type: 'bootstrap', clusterId: 'volume-n1' });
    expect(decision.type === 'bootstrap' && decision.members).toMatchObject([
      { id: 'n1', address: 'n1:1', incarnation: 'volume-n1', role: 'voter' },
      { id: 'n2', address: 'n2:1', incarnation: 'volume-n2', role: 'voter' },
      { id: 'n3', address: 'n3:1', incarnation: 'volume-n3', role: 'voter' },
    ]);
  });

  it('founds no empty cluster if any listed member has moved its data aside, but a restored one', () => {
    const others = { n2: empty('n2'), n3: empty('n3', { formerData: '/aside' }) };
    const obstacle = { type: 'former-data', id: 'n3', path: '/aside' } as const;
    expect(decide(empty('n1'), others)).toEqual(waitsFor(obstacle));
    const restored = { backup: 'b', index: 7 };
    expect(decide(empty('n1', { restored }), others)).toMatchObject({ type: 'bootstrap' });
  });

  it('lets no other member than the first bootstrap the cluster', () => {
    const decision = decide(empty('n2'), { n1: empty('n1'), n3: empty('n3') });
    expect(decision).toEqual(waitsFor({ type: 'first-founds', first: 'n1' }));
  });

  it('waits while a listed member does not answer, because it may have data', () => {
    const decision = decide(empty('n1'), { n2: empty('n2'), n3: silent });
    const obstacle = { type: 'unanswered', silent: [{ id: 'n3', error: 'no answer' }] } as const;
    expect(decision).toEqual(waitsFor(obstacle));
  });

  it('founds no new cluster if a listed member has a log', () => {
    const others = { n2: member('n2', 'c1'), n3: silent };
    expect(decide(empty('n1', { contactedBy: 'c1' }), others)).toEqual(
      waitsFor({ type: 'returning', clusterId: 'c1' }),
    );
    expect(decide(empty('n1'), others)).toEqual(
      waitsFor({ type: 'not-a-member', clusterId: 'c1', member: 'n2' }),
    );
  });

  it('founds no new cluster if an existing one has a listed member with another volume', () => {
    const known = { contactedBy: 'c1' };
    const obstacle = { type: 'known-elsewhere', clusterId: 'c1' } as const;
    expect(decide(empty('n1', known), { n2: empty('n2'), n3: empty('n3') })).toEqual(
      waitsFor({ ...obstacle, id: 'n1' }),
    );
    expect(decide(empty('n1'), { n2: empty('n2'), n3: empty('n3', known) })).toEqual(
      waitsFor({ ...obstacle, id: 'n3' }),
    );
  });

  it.each([
    ['another address', [...three.slice(0, 2), { id: 'n3', address: 'n4:1' }]],
    ['another order', listOf('n2', 'n1', 'n3')],
    ['one more', listOf('n1', 'n2', 'n3', 'n4')],
    ['one less', listOf('n1', 'n2')],
  ])('waits if the list of another member has %s', (_, theirs) => {
    const decision = decide(empty('n1'), {
      n2: empty('n2'),
      n3: empty('n3', { initialMembers: theirs }),
    });
    expect(decision).toEqual(waitsFor({ type: 'different-list', id: 'n3', theirs }));
  });

  it('waits while a listed member has no list', () => {
    const without = empty('n2', { initialMembers: [] });
    expect(decide(empty('n1'), { n2: without, n3: empty('n3') })).toEqual(
      waitsFor({ type: 'no-list', id: 'n2' }),
    );
  });

  it('waits while a different node answers at a listed address', () => {
    const decision = decide(empty('n1'), { n2: empty('n9'), n3: empty('n3') });
    const listed = { id: 'n2', address: 'n2:1' };
    expect(decision).toEqual(waitsFor({ type: 'other-node', listed, answering: 'n9' }));
  });

  it('does not let a node bootstrap a cluster that is not in the list', () => {
    const others = { n1: empty('n1'), n2: empty('n2'), n3: empty('n3') };
    expect(decide(empty('n4'), others)).toEqual(waitsFor({ type: 'not-listed' }));
  });

  it.each([1, 2])(
    'waits 2 seconds for contact from an existing cluster if the list has %i members',
    (length) => {
      const initialMembers = three.slice(0, length);
      const self = empty('n1', { initialMembers });
      const others = length === 1 ? {} : { n2: empty('n2', { initialMembers }) };
      expect(decide(self, others, 1000)).toEqual(waitsFor({ type: 'listening' }));
      expect(decide(self, others, 2000)).toMatchObject({ type: 'bootstrap' });
    },
  );
});

describe('decideBootstrap, when a listed member has voted in a cluster but has no entry of it', () => {
  it('waits until that member has left the cluster', () => {
    const n2 = empty('n2', { clusterId: 'lost' });
    const obstacle = { type: 'bound', id: 'n2', clusterId: 'lost' } as const;
    expect(decide(empty('n1'), { n2, n3: empty('n3') })).toEqual(waitsFor(obstacle));
    expect(decide(n2, { n1: empty('n1'), n3: empty('n3') })).toEqual(waitsFor(obstacle));
  });

  it('lets it leave the cluster if all others are in another one', () => {
    // The others had left the lost cluster, too. This node restarted before the new one contacted it.
    const self = empty('n2', { clusterId: 'lost' });
    const obstacle = { type: 'bound', id: 'n2', clusterId: 'lost' } as const;
    const others = { n1: member('n1', 'c1'), n3: member('n3', 'c1') };
    expect(decide(self, others)).toEqual(waitsFor(obstacle));
  });

  it('waits for the cluster to send its entries if another listed member has some', () => {
    const self = empty('n2', { clusterId: 'c1' });
    const obstacle = { type: 'joining', id: 'n2', clusterId: 'c1' } as const;
    expect(decide(self, { n1: empty('n1'), n3: member('n3', 'c1') })).toEqual(waitsFor(obstacle));
  });

  it('founds the same cluster again if the founder crashed before it wrote the first entry', () => {
    const self = empty('n1', { clusterId: 'volume-n1' });
    const decision = decide(self, { n2: empty('n2'), n3: empty('n3') });
    expect(decision).toMatchObject({ type: 'bootstrap', clusterId: 'volume-n1' });
  });
});

it('reports the cluster of each listed member if they belong to different clusters', () => {
  const members = [
    { id: 'n2', clusterId: 'c1' },
    { id: 'n3', clusterId: 'c2' },
  ];
  expect(decide(empty('n1'), { n2: member('n2', 'c1'), n3: member('n3', 'c2') })).toEqual(
    waitsFor({ type: 'several-clusters', members }),
  );
});

describe('after a running cluster has responded at a listed address', () => {
  const met = { type: 'not-a-member', clusterId: 'c1', member: 'n2' } as const;

  it('the founder bootstraps no cluster, although all listed members are empty now', () => {
    expect(decide(empty('n1'), { n2: empty('n2'), n3: empty('n3') }, quietMs, met)).toEqual(
      waitsFor({ ...met, isPast: true }),
    );
  });

  it('an empty node still lets a member that was restored from a backup bootstrap the cluster', () => {
    const restored = empty('n2', { restored: { backup: 'b1', index: 7 } });
    expect(decide(empty('n1'), { n2: restored, n3: empty('n3') }, quietMs, met)).toEqual(
      waitsFor({ type: 'first-founds', first: 'n2' }),
    );
  });
});
