import { describe, expect, test } from 'vitest';
import { heartbeat, timeoutNow } from '../cluster/messages.js';
import { Network, withLeader } from '../cluster/network.js';
import { member } from '../cluster/server.js';

describe('thesis §3.10 leadership transfer', () => {
  test('the target is elected at once, although all servers still hear from the old leader', () => {
    const net = withLeader();
    const request = net.transfer('S1', 'S2');
    net.settle();
    expect(net.status('S2')).toMatchObject({ role: 'leader', term: 3 });
    expect(net.status('S1')).toMatchObject({ role: 'follower', leader: 'S2' });
    expect(net.answer('S1', request)).toMatchObject({ type: 'done' });
    expect(net.events('S1', 'stepped-down')).toMatchObject([{ reason: 'transferred' }]);
    expect(net.events('S1', 'transfer-ended')).toMatchObject([{ to: 'S2', succeeded: true }]);
  });

  test('the leader sends TimeoutNow only after the target has the whole log', () => {
    const net = withLeader();
    net.propose('S1', 'x');
    net.transfer('S1', 'S2');
    expect(net.sent({ type: 'timeout-now' })).toEqual([]);
    net.deliver({ to: 'S2' });
    net.deliver({ from: 'S2' });
    expect(net.sent({ type: 'timeout-now' })).toMatchObject([{ term: 2, lastIndex: 3 }]);
  });

  test('without a given target, the leader chooses the voter with the most up-to-date log', () => {
    const net = withLeader();
    net.isolate('S2');
    net.propose('S1', 'x');
    net.settle();
    net.transfer('S1', null);
    net.settle();
    expect(net.status('S3').role).toBe('leader');
  });

  test('of two voters with the whole log, the leader chooses the one that it heard from recently', () => {
    const net = withLeader();
    net.crash('S2');
    net.elapse(700);
    net.transfer('S1', null);
    net.settle();
    expect(net.status('S3').role).toBe('leader');
  });

  test('the leader refuses proposals and membership changes during a leadership transfer', () => {
    const net = withLeader();
    net.transfer('S1', 'S2');
    const refused = { type: 'refused', refusal: 'transfer-in-progress' };
    expect(net.answer('S1', net.propose('S1', 'x'))).toMatchObject(refused);
    expect(net.answer('S1', net.change('S1', { type: 'demote', id: 'S3' }))).toMatchObject(refused);
    expect(net.answer('S1', net.transfer('S1', 'S3'))).toMatchObject(refused);
    expect(net.log('S1')).toEqual([1, 2]);
  });

  test('the leader refuses forwarded proposals during a leadership transfer', () => {
    const net = withLeader();
    net.isolate('S2');
    net.transfer('S1', 'S2');
    const request = net.propose('S3', 'x');
    net.settle();
    expect(net.answer('S3', request)).toMatchObject({ refusal: 'transfer-in-progress' });
  });

  test('the leader ends a transfer that takes too long and continues to lead', () => {
    const net = withLeader();
    net.isolate('S2');
    const request = net.transfer('S1', 'S2');
    net.elapse(1100);
    expect(net.answer('S1', request)).toMatchObject({ refusal: 'transfer-timed-out' });
    expect(net.answer('S1', net.propose('S1', 'x'))).toMatchObject({ type: 'appended' });
    expect(net.status('S1')).toMatchObject({ role: 'leader', term: 2 });
  });

  test('a transfer that a higher term interrupts is refused and does not affect the next leadership', () => {
    const net = withLeader();
    net.isolate('S2');
    net.propose('S1', 'x');
    net.settle();
    const request = net.transfer('S1', 'S2');
    net.receive('S1', 'S3', heartbeat({ term: 5 }));
    expect(net.answer('S1', request)).toMatchObject({ refusal: 'leadership-lost' });
    net.heal();
    net.now += 2000;
    net.elect('S1');
    expect(net.answer('S1', net.propose('S1', 'y'))).toMatchObject({ type: 'appended' });
    expect(net.events('S1', 'transfer-ended')).toMatchObject([{ succeeded: false }]);
  });

  test('a transfer that a lost quorum interrupts is refused and does not affect the next leadership', () => {
    const net = withLeader({ members: ['S1', 'S2'] });
    net.isolate('S2');
    net.elapse(600);
    const request = net.transfer('S1', 'S2');
    net.elapse(600);
    expect(net.answer('S1', request)).toMatchObject({ refusal: 'leadership-lost' });
    net.heal();
    net.now += 2000;
    net.elect('S1');
    expect(net.answer('S1', net.propose('S1', 'x'))).toMatchObject({ type: 'appended' });
  });

  test('the transfer fails if another server than the target is elected', () => {
    const net = withLeader();
    const request = net.transfer('S1', 'S2');
    net.take();
    net.receive('S1', 'S3', heartbeat({ term: 5 }));
    expect(net.status('S1').leader).toBe('S3');
    expect(net.answer('S1', request)).toMatchObject({ refusal: 'transfer-timed-out' });
  });

  test('a transfer request gets exactly one answer', () => {
    const net = withLeader();
    const request = net.transfer('S1', 'S2');
    net.settle();
    net.elapse(5000);
    expect(net.server('S1').answers.filter(({ id }) => id === request)).toHaveLength(1);
  });

  test('a transfer to the leader itself succeeds and changes nothing', () => {
    const net = withLeader();
    expect(net.answer('S1', net.transfer('S1', 'S1'))).toMatchObject({ type: 'done' });
    expect(net.status('S1').role).toBe('leader');
  });

  test('the leader refuses a transfer to a learner or to a server that is not a member', () => {
    const net = new Network({ members: ['S1', 'S2', 'S3', member('S4', 'learner')] });
    net.elect('S1');
    for (const [id, refusal] of Object.entries({
      S4: 'transfer-target-unfit',
      S9: 'unknown-member',
    })) {
      expect(net.answer('S1', net.transfer('S1', id))).toMatchObject({ refusal });
    }
  });

  test('the leader refuses a transfer to a voter that has not answered for an election timeout', () => {
    const net = withLeader();
    net.crash('S2');
    net.elapse(1100);
    const request = net.transfer('S1', 'S2');
    expect(net.answer('S1', request)).toMatchObject({ refusal: 'transfer-target-unfit' });
    expect(net.answer('S1', net.propose('S1', 'x'))).toMatchObject({ type: 'appended' });
  });

  test('after a transfer whose target could not win, a leader is elected and accepts proposals', () => {
    const net = withLeader();
    const request = net.transfer('S1', 'S2');
    net.deliver({ to: 'S2' });
    net.deliver({ to: 'S1', type: 'vote-request' });
    net.isolate('S2');
    net.elapse(3000);
    expect(net.answer('S1', request)).toMatchObject({ refusal: 'transfer-timed-out' });
    const leader = ['S1', 'S3'].find((id) => net.status(id).role === 'leader')!;
    expect(net.answer(leader, net.propose(leader, 'x'))).toMatchObject({ type: 'appended' });
    expect(net.events('S1', 'transfer-ended')).toMatchObject([{ to: 'S2', succeeded: false }]);
  });

  test('a joint configuration is completed after a leadership transfer', () => {
    const net = new Network({
      members: ['S1', 'S2', 'S3', member('S4', 'learner'), member('S5', 'learner')],
    });
    net.elect('S1');
    const both = [{ type: 'promote', id: 'S4' } as const, { type: 'promote', id: 'S5' } as const];
    net.change('S1', both);
    net.transfer('S1', 'S2');
    net.elapse(300);
    const leader = net.ids.find((id) => net.status(id).role === 'leader')!;
    expect(leader).toBe('S2');
    expect(net.status(leader).configuration).toMatchObject({ outgoing: null });
    expect(net.status(leader).configurationCommitted).toBe(true);
  });

  test('a follower refuses a leadership transfer', () => {
    const net = withLeader();
    expect(net.answer('S2', net.transfer('S2', 'S3'))).toMatchObject({ refusal: 'not-leader' });
  });

  test.each([
    ['of another term', 'S1', timeoutNow({ term: 1 })],
    ['from a server that is not its leader', 'S3', timeoutNow({ term: 2 })],
    ['that requires a longer log than it has', 'S1', timeoutNow({ term: 2, lastIndex: 9 })],
  ])('a follower ignores a TimeoutNow %s', (_, from, message) => {
    const net = withLeader();
    net.receive('S2', from, message);
    expect(net.status('S2')).toMatchObject({ role: 'follower', term: 2, leader: 'S1' });
  });
});

test('the leader rejects a transfer to a rolled-back member', () => {
  const net = withLeader();
  net.step('S1', { type: 'peer-rolled-back', peer: 'S2' });
  expect(net.answer('S1', net.transfer('S1', 'S2'))).toMatchObject({
    refusal: 'transfer-target-unfit',
  });
  expect(net.sent()).toEqual([]);
});

test('the only voter rejects a transfer without a target', () => {
  const net = withLeader({ members: ['S1'] });
  expect(net.answer('S1', net.transfer('S1', null))).toMatchObject({
    refusal: 'transfer-target-unfit',
  });
});

test('a voter is no target after exactly the longest election timeout of silence', () => {
  const net = withLeader();
  net.isolate('S2');
  net.elapse(1000);
  expect(net.answer('S1', net.transfer('S1', 'S2'))).toMatchObject({
    refusal: 'transfer-target-unfit',
  });
});

test('the most up-to-date voter is still preferred after exactly the shortest election timeout of silence', () => {
  const net = withLeader();
  net.slowDisk('S2');
  net.propose('S1', 'x');
  net.settle();
  net.isolate('S3');
  net.elapse(500);
  net.transfer('S1', null);
  expect(net.status('S1').transferTo).toBe('S3');
});

test('a transfer times out if the leader has stepped down and hears from no successor', () => {
  const net = withLeader();
  const request = net.transfer('S1', 'S2');
  net.deliver();
  net.deliver({ to: 'S1' });
  expect(net.status('S1').role).toBe('follower');
  net.isolate('S1');
  net.elapse(1000);
  expect(net.answer('S1', request)).toMatchObject({ refusal: 'transfer-timed-out' });
});

describe('when the connection to the target closes', () => {
  function withUnansweredTransfer(to: string | null = null) {
    const net = withLeader({ members: ['S1', 'S2', 'S3', 'S4', 'S5'], leaseReads: true });
    const request = net.transfer('S1', to);
    const [toS2] = net.take({ to: 'S2', type: 'timeout-now' });
    const close = (peer: string) =>
      net.step('S1', { type: 'connection-changed', peer, connected: false });
    return { net, close, toS2: toS2!, answer: () => net.answer('S1', request) };
  }

  test('the leader immediately tries a connected voter that can take over', () => {
    const { net, close, answer } = withUnansweredTransfer();
    net.step('S1', { type: 'peer-rolled-back', peer: 'S4' });
    for (const id of ['S2', 'S3']) {
      net.crash(id);
      close(id);
    }
    net.settle();
    expect(net.events('S1', 'transfer-ended')).toMatchObject([{ to: 'S5', succeeded: true }]);
    expect(answer()).toMatchObject({ type: 'done' });
  });

  test('the original deadline holds, and the leader uses no lease for the rest of its term', () => {
    const { net, close, answer } = withUnansweredTransfer();
    net.lose({ type: 'timeout-now' });
    net.elapse(900);
    close('S2');
    expect(net.status('S1').transferTo).toBe('S3');
    net.elapse(100);
    expect(answer()).toMatchObject({ refusal: 'transfer-timed-out' });
    expect(net.answer('S1', net.leaseRead('S1'))).toBeUndefined();
  });

  test('the transfer succeeds if the first target wins nevertheless', () => {
    const { net, close, toS2, answer } = withUnansweredTransfer();
    close('S2');
    expect(net.take({ type: 'timeout-now' })).toMatchObject([{ to: 'S3' }]);
    net.hand(toS2);
    net.settle();
    expect(net.events('S1', 'transfer-ended')).toMatchObject([{ to: 'S2', succeeded: true }]);
    expect(answer()).toMatchObject({ type: 'done' });
  });

  test('the leader keeps a target that the caller has named', () => {
    const { net, close, answer } = withUnansweredTransfer('S2');
    close('S2');
    net.elapse(1000);
    expect(answer()).toMatchObject({ refusal: 'transfer-timed-out' });
    expect(net.status('S1').role).toBe('leader');
  });
});
