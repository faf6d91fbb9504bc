import { expect, test } from 'vitest';
import { heartbeat } from '../cluster/messages.js';
import { joining, withLeader } from '../cluster/network.js';

test('a heartbeat commits no entry that the follower has from an earlier leader', () => {
  const net = withLeader();
  net.isolate('S1');
  net.propose('S1', 'never committed');
  const { term, lastIndex, commitIndex } = net.status('S1');
  const message = heartbeat({ term: term + 1, commit: lastIndex });
  net.step('S1', { type: 'message', from: 'S2', incarnation: 'S2#1', message });
  expect(net.status('S1')).toMatchObject({ leader: 'S2', commitIndex });
});

test('an acknowledgement does not count for a commit after its connection has closed', () => {
  const net = withLeader({ members: ['S1', 'S2', 'S3', 'S4', 'S5'] });
  net.propose('S1', 'x');
  const acknowledge = (id: string) => {
    net.deliver({ to: id });
    net.deliver({ from: id });
  };
  acknowledge('S2');
  net.step('S1', { type: 'connection-changed', peer: 'S2', connected: false });
  acknowledge('S3');
  expect(net.applied('S1')).toEqual([]);
  acknowledge('S4');
  expect(net.applied('S1')).toEqual(['x']);
});

test('a rolled-back follower confirms no read', () => {
  const net = withLeader();
  const seen = { nodeId: 'S3', incarnation: 'S3#1', term: 2, index: 9, entryTerm: 2 };
  net.step('S3', { type: 'acknowledged', peer: 'S2', seen });
  const message = heartbeat({ term: 2, readPosition: 1, sentAt: 5 });
  net.step('S3', { type: 'message', from: 'S1', incarnation: 'S1#1', message });
  expect(net.take({ from: 'S3' })).toMatchObject([{ message: { readPosition: 0, sentAt: 0 } }]);
});

test('an emptied member gets no entry until the change that takes it back is committed', () => {
  const net = withLeader();
  net.wipe('S3');
  net.change('S1', joining('S3', { incarnation: 'S3#2' }));
  net.isolate('S2');
  net.elapse(300);
  expect(net.status('S3').lastIndex).toBe(0);
  net.heal();
  net.elapse(500);
  expect(net.status('S3').lastIndex).toBe(net.status('S1').lastIndex);
});
