import { describe, expect, test } from 'vitest';
import type { MembershipChange } from '../../src/core/configuration.js';
import type { NodeId } from '../../src/index.js';
import { joining, Network, roles, withLeader } from '../cluster/network.js';
import { member } from '../cluster/server.js';

const promote = (id: NodeId): MembershipChange => ({ type: 'promote', id });
const remove = (id: NodeId): MembershipChange => ({ type: 'remove', id });

/** Retries like a caller, for up to two seconds. Returns the last response. */
function call(net: Network, changes: readonly MembershipChange[], at = 'S1') {
  for (let attempt = 1; ; attempt++) {
    const request = net.attemptChange(at, changes);
    net.elapse(50);
    const answer = net.answer(at, request);
    if (answer?.type !== 'refused' || attempt === 40) return answer;
  }
}

function expectAvailable(net: Network): void {
  net.elapse(3000);
  net.propose('S1', 'x');
  net.settle();
  expect(net.applied('S1')).toContain('x');
}

const rejected = (...unconfirmed: NodeId[]) => ({ refusal: 'change-in-progress', unconfirmed });
const appended = { type: 'appended' };

describe.each([
  ['has just crashed', (net: Network, id: NodeId) => net.crash(id)],
  ['responds to heartbeats but stores nothing', (net: Network, id: NodeId) => net.slowDisk(id)],
])('while a server %s', (_, fail) => {
  test.each<[string, MembershipChange[]]>([
    ['removal of a running follower', [remove('S2')]],
    ['removal of the leader', [remove('S1')]],
    ['demotion of a running voter', [{ type: 'demote', id: 'S2' }]],
    ['replacement of a running voter’s volume', [joining('S2', { incarnation: 'S2#2' })]],
    ['joint removal of both running voters', [remove('S1'), remove('S2')]],
  ])('the %s is rejected, names the failed server, and writes continue', (_name, changes) => {
    const net = withLeader();
    fail(net, 'S3');
    for (const at of ['S1', 'S2']) expect(call(net, changes, at)).toMatchObject(rejected('S3'));
    expectAvailable(net);
  });

  test('its promotion beside a single voter is rejected', () => {
    const net = withLeader({ members: ['S1', member('S2', 'learner')] });
    fail(net, 'S2');
    expect(call(net, [promote('S2')])).toMatchObject(rejected('S2'));
    expectAvailable(net);
  });

  test('it is not promoted automatically, although it had caught up', () => {
    const net = withLeader({ members: ['S1'] });
    net.addBlank('S2');
    net.change('S1', joining('S2'));
    net.settle();
    fail(net, 'S2');
    net.elapse(60_000);
    expect(net.log('S1')).toHaveLength(4);
    expectAvailable(net);
  });

  test('it is not added as a voter that the majority needs, and the leader stops contacting it', () => {
    const net = withLeader({ members: ['S1'] });
    net.addBlank('S2');
    fail(net, 'S2');
    expect(call(net, [joining('S2'), promote('S2')])).toMatchObject(rejected('S2'));
    net.elapse(5000);
    expect(net.status('S1').peers).toEqual([]);
    expectAvailable(net);
  });

  test('its removal succeeds between the retries of a waiting change', () => {
    const net = withLeader();
    fail(net, 'S3');
    for (const id of ['S2', 'S3', 'S2', 'S3']) {
      net.attemptChange('S1', remove(id));
      net.settle();
    }
    expect(roles(net, 'S1')).toEqual({ S1: 'voter', S2: 'voter' });
    expectAvailable(net);
  });

  test('what it confirmed for another change does not count', () => {
    const net = withLeader();
    net.attemptChange('S1', remove('S1'));
    net.settle();
    fail(net, 'S3');
    expect(call(net, [remove('S2')])).toMatchObject(rejected('S3'));
  });

  test('what it confirmed for the same change five election timeouts ago does not count', () => {
    const net = withLeader();
    net.attemptChange('S1', remove('S2'));
    net.elapse(5000);
    fail(net, 'S3');
    expect(call(net, [remove('S2')])).toMatchObject(rejected('S3'));
  });

  test('what it confirmed before an earlier change of voters does not count', () => {
    const net = withLeader({ members: ['S1', member('S2', 'learner')] });
    call(net, [promote('S2')]);
    call(net, [{ type: 'demote', id: 'S2' }]);
    fail(net, 'S2');
    expect(call(net, [promote('S2')])).toMatchObject(rejected('S2'));
  });
});

test('a confirmation does not count after its voter has been silent for an election timeout', () => {
  const net = withLeader();
  net.attemptChange('S1', remove('S2'));
  net.settle();
  net.isolate('S3');
  net.elapse(1100);
  expect(call(net, [remove('S2')])).toMatchObject(rejected('S3'));
});

test('the leader counts itself only when its own disk has stored the no-op', () => {
  const net = withLeader();
  net.slowDisk('S1');
  expect(call(net, [remove('S2')])).toMatchObject(rejected('S1'));
});

test('a rejected change is not applied when the missing voter returns, until the caller retries', () => {
  const net = withLeader();
  net.isolate('S3');
  call(net, [remove('S2')]);
  net.heal();
  net.elapse(500);
  expect(net.log('S1')).toEqual([1, 2, 2]);
  expect(call(net, [remove('S2')])).toMatchObject(appended);
});

test('a leader that remains the only voter needs no confirmation', () => {
  const net = withLeader({ members: ['S1', 'S2'] });
  net.crash('S2');
  expect(net.answer('S1', net.attemptChange('S1', remove('S2')))).toMatchObject(appended);
});

test('servers that the leader has never contacted are added and promoted in one change', () => {
  const net = withLeader({ members: ['S1'] });
  for (const id of ['S2', 'S3']) net.addBlank(id);
  call(net, [joining('S2'), joining('S3'), promote('S2'), promote('S3')]);
  net.elapse(10_000);
  expect(roles(net, 'S3')).toEqual({ S1: 'voter', S2: 'voter', S3: 'voter' });
  expectAvailable(net);
});

test('an emptied member is added and promoted in a change whose majority needs it', () => {
  const net = withLeader();
  net.wipe('S3');
  call(net, [joining('S3', { incarnation: 'S3#2' }), promote('S3'), remove('S2')]);
  expect(roles(net, 'S1')).toEqual({ S1: 'voter', S3: 'voter' });
  expectAvailable(net);
});

test('the replaced volume of a running voter does not count for the outgoing majority', () => {
  const net = withLeader();
  net.crash('S3');
  const changes = [joining('S2', { incarnation: 'S2#2' }), remove('S3')];
  expect(call(net, changes)).toMatchObject(rejected('S2', 'S3'));
  expectAvailable(net);
});

test('a new server stays blank if the change would lack a quorum even with it', () => {
  const net = withLeader();
  net.crash('S3');
  net.addBlank('S4');
  const changes = [joining('S4'), promote('S4'), remove('S1'), remove('S2')];
  expect(call(net, changes)).toMatchObject(rejected('S3'));
  expect(net.log('S4')).toEqual([]);
});

test('the leader replicates to a new voter for as long as its check lasts', () => {
  const net = withLeader({ members: ['S1'] });
  // The first attempt only waits for the leader's own disk.
  net.attemptChange('S1', [joining('S2'), promote('S2')]);
  net.attemptChange('S1', [joining('S2'), promote('S2')]);
  net.elapse(5000);
  expect(net.status('S1').peers).toMatchObject([{ id: 'S2' }]);
});

test('a retry restarts the replication to a new voter only if its address has changed', () => {
  const net = withLeader({ members: ['S1'] });
  for (const address of ['old:1', 'old:1', 'old:1', 'new:1']) {
    net.attemptChange('S1', [
      joining('S2'),
      promote('S2'),
      { type: 'add', member: { ...member('S3'), address } },
      promote('S3'),
    ]);
  }
  expect(net.events('S1', 'replication-started').map(({ peer }) => peer)).toEqual([
    'S2',
    'S3',
    'S3',
  ]);
  expect(net.server('S1').core.leaving).toMatchObject([{ id: 'S2' }, { address: 'new:1' }]);
});
