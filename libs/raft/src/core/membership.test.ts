import { fc, test } from '@quorate/test-kit/properties';
import { describe, expect } from 'vitest';
import {
  type ChangeRequest,
  type Configuration,
  findMember,
  type Member,
  type MembershipChange,
  type PlacedConfiguration,
  voters,
} from './configuration.js';
import { changed } from './membership.js';
import { isQuorum } from './quorum.js';

const id = fc.constantFrom('S1', 'S2', 'S3', 'S4', 'S5');

const member: fc.Arbitrary<Member> = fc.record({
  id,
  address: fc.constantFrom('a:1', 'b:2', 'c:3', 'd:4', 'e:5'),
  incarnation: fc.constantFrom('first', 'second'),
  role: fc.constantFrom('voter', 'learner'),
  promote: fc.boolean(),
  attributes: fc.constant({}),
});

const configuration: fc.Arbitrary<PlacedConfiguration> = fc
  .uniqueArray(member, { selector: (one) => one.id, minLength: 1, maxLength: 5 })
  .filter((members) => voters({ members }).length > 0)
  .map((members) => placed(members));

const change: fc.Arbitrary<MembershipChange> = fc.oneof(
  member.map(({ role: _, ...joining }) => ({ type: 'add' as const, member: joining })),
  fc.record({ type: fc.constantFrom('promote', 'demote', 'remove'), id }),
);

const changes = fc.array(change, { minLength: 1, maxLength: 4 });

function placed(members: readonly Member[]): PlacedConfiguration {
  return { index: 1, members, outgoing: null };
}

function all(...wanted: readonly MembershipChange[]): ChangeRequest {
  return { changes: wanted, expectedIndex: null };
}

const ids = ({ members }: Configuration) => members.map((one) => one.id).sort();

/** The voters with their incarnations: after a data loss, a node counts as a different voter. */
const voterNames = (members: readonly Member[]) =>
  voters({ members }).map((one) => `${one.id}#${one.incarnation}`);

/** Every subset of the voters of both configurations. */
function* subsetsOf(one: Configuration, other: Configuration): Generator<ReadonlySet<string>> {
  const allMembers = [one, other].flatMap(({ members, outgoing }) => [
    ...members,
    ...(outgoing ?? []),
  ]);
  const names = [...new Set(voterNames(allMembers))];
  for (let bits = 0; bits < 2 ** names.length; bits++) {
    yield new Set(names.filter((_, at) => (bits >> at) % 2 === 1));
  }
}

/** Whether each quorum of one configuration has a voter in common with each quorum of the other. */
function quorumsOverlap(one: Configuration, other: Configuration): boolean {
  for (const group of subsetsOf(one, other)) {
    const isIn = (voter: Member) => group.has(`${voter.id}#${voter.incarnation}`);
    if (isQuorum(one, isIn) && isQuorum(other, (voter) => !isIn(voter))) return false;
  }
  return true;
}

describe('changing a configuration', () => {
  test.prop([configuration, changes])(
    'the quorums before and after a change overlap (thesis §4.1, §4.3)',
    (before, wanted) => {
      const after = changed(before, all(...wanted));
      if (typeof after !== 'string') expect(quorumsOverlap(before, after)).toBe(true);
    },
  );

  test.prop([configuration, fc.array(changes, { maxLength: 5 })])(
    'the quorums of consecutive configurations overlap in any sequence of changes',
    (first, requests) => {
      let now = first;
      const goTo = (next: Configuration) => {
        expect(quorumsOverlap(now, next)).toBe(true);
        now = { ...next, index: now.index + 1 };
      };
      for (const wanted of requests) {
        const next = changed(now, all(...wanted));
        if (typeof next === 'string' || next === now) continue;
        goTo(next);
        if (next.outgoing !== null) goTo({ ...next, outgoing: null });
      }
    },
  );

  test.prop([configuration, changes])(
    'a change of more than one voter, and no other, leads to a joint configuration with all old members',
    (before, wanted) => {
      const after = changed(before, all(...wanted));
      if (typeof after === 'string') return;
      const [old, current] = [voterNames(before.members), voterNames(after.members)];
      const removed = old.filter((name) => !current.includes(name));
      const added = current.filter((name) => !old.includes(name));
      expect(after.outgoing).toBe(removed.length + added.length > 1 ? before.members : null);
    },
  );

  test.prop([configuration, change])(
    'a change of one server never needs a joint configuration',
    (before, wanted) => {
      const after = changed(before, all(wanted));
      if (typeof after !== 'string') expect(after.outgoing).toBeNull();
    },
  );

  test.prop([configuration, changes])(
    'the changed configuration has at least one voter, and each member once',
    (before, wanted) => {
      const after = changed(before, all(...wanted));
      if (typeof after === 'string') return;
      expect(voters(after).length).toBeGreaterThan(0);
      expect(new Set(ids(after)).size).toBe(after.members.length);
    },
  );

  test.prop([configuration, change])('a repeated change has no effect', (before, wanted) => {
    const once = changed(before, all(wanted));
    if (typeof once === 'string') return;
    const after = { ...once, index: 1 };
    if (wanted.type === 'remove') expect(changed(after, all(wanted))).toBe('unknown-member');
    else expect(changed(after, all(wanted))).toBe(after);
  });

  test.prop([configuration, changes])(
    'a change does not affect other members',
    (before, wanted) => {
      const after = changed(before, all(...wanted));
      if (typeof after === 'string') return;
      const subjects = wanted.map((each) => (each.type === 'add' ? each.member.id : each.id));
      for (const one of before.members) {
        if (!subjects.includes(one.id)) expect(findMember(after, one.id)).toBe(one);
      }
    },
  );

  test.prop([configuration, changes, fc.nat({ max: 3 })])(
    'a change is refused if the configuration has another index than expected',
    (before, wanted, expectedIndex) => {
      const after = changed(before, { changes: wanted, expectedIndex });
      if (expectedIndex === before.index) expect(after).toEqual(changed(before, all(...wanted)));
      else expect(after).toBe('configuration-changed');
    },
  );
});

const joining = { id: 'S4', address: 'd:4', incarnation: 'first', promote: true, attributes: {} };
const founder: Member = { ...joining, id: 'S1', address: 'a:1', role: 'voter', promote: false };
const cluster = placed([founder]);

describe('adding a member', () => {
  test('a new server joins as a learner', () => {
    expect(changed(cluster, all({ type: 'add', member: joining }))).toMatchObject({
      members: [founder, { ...joining, role: 'learner' }],
    });
  });

  test('adding an existing member with a new address keeps its role', () => {
    const moved = { ...joining, id: 'S1', address: 'e:5' };
    expect(changed(cluster, all({ type: 'add', member: moved }))).toMatchObject({
      members: [{ ...founder, address: 'e:5' }],
    });
  });

  test('a voter with an emptied volume becomes a learner, because it has lost its votes', () => {
    const two = placed([founder, { ...founder, id: 'S4', address: 'd:4' }]);
    const emptied = { ...joining, incarnation: 'second' };
    expect(changed(two, all({ type: 'add', member: emptied }))).toMatchObject({
      members: [founder, { ...emptied, role: 'learner' }],
      outgoing: null,
    });
  });

  test('the only voter cannot return with an emptied volume, because no other server has the log', () => {
    const emptied = { ...joining, id: 'S1', incarnation: 'second' };
    expect(changed(cluster, all({ type: 'add', member: emptied }))).toBe('last-voter');
  });

  test('attributes in a different order do not count as a change', () => {
    const one = placed([{ ...founder, attributes: { a: '1', b: '2' } }]);
    const same = { ...founder, attributes: { b: '2', a: '1' } };
    expect(changed(one, all({ type: 'add', member: same }))).toBe(one);
  });

  test('a server with the address of another member is refused', () => {
    const double = { ...joining, address: founder.address };
    expect(changed(cluster, all({ type: 'add', member: double }))).toBe('address-in-use');
  });

  test('a server can take over the address of a member that the same change removes', () => {
    const successor = { ...joining, address: founder.address };
    const wanted = all(
      { type: 'add', member: successor },
      { type: 'promote', id: 'S4' },
      { type: 'remove', id: 'S1' },
    );
    expect(changed(cluster, wanted)).toMatchObject({
      members: [{ ...successor, role: 'voter', promote: false }],
      outgoing: [founder],
    });
  });

  test('fields of a later version are kept in the member and in the configuration', () => {
    const later = { ...placed([{ ...founder, weight: 3 } as Member]), rack: 'a' };
    const moved = { ...joining, id: 'S1', address: 'e:5' };
    expect(changed(later, all({ type: 'add', member: moved }))).toMatchObject({
      rack: 'a',
      members: [{ address: 'e:5', weight: 3 }],
    });
  });
});
