import { describe, expect, test } from 'vitest';
import { EntryBatch } from '../../src/core/entry-batch.js';
import { appendRequest, appendResponse, command } from '../cluster/messages.js';
import { Network, withLeader } from '../cluster/network.js';

const five = ['S1', 'S2', 'S3', 'S4', 'S5'];

describe('§5.3 the leader', () => {
  test('a leader sends a command to all followers at once and commits it when a majority has it', () => {
    const net = new Network();
    net.elect('S1');
    net.propose('S1', 'x');
    expect(net.sent({ type: 'append-request' })).toHaveLength(2);
    expect(net.status('S1').commitIndex).toBe(2);
    net.deliver({ to: 'S2' });
    net.deliver({ from: 'S2' });
    expect(net.status('S1').commitIndex).toBe(3);
    expect(net.applied('S1')).toEqual(['x']);
  });

  test('a leader answers a proposal with the index and term of its first command', () => {
    const net = new Network();
    net.elect('S1');
    const request = net.propose('S1', 'x', 'y');
    expect(net.answer('S1', request)).toMatchObject({ type: 'appended', index: 3, term: 2 });
    expect(net.log('S1')).toEqual([1, 2, 2, 2]);
  });

  test.each([
    [3, 1],
    [4, 2],
    [5, 2],
  ])('in a cluster of %i, a leader commits when %i followers have the entry', (size, needed) => {
    const net = new Network({ members: five.slice(0, size) });
    net.elect('S1');
    net.propose('S1', 'x');
    for (const [i, id] of five.slice(1, 1 + needed).entries()) {
      expect(net.status('S1').commitIndex, `with ${i} followers`).toBe(2);
      net.deliver({ to: id });
      net.deliver({ from: id });
    }
    expect(net.status('S1').commitIndex).toBe(3);
  });

  test('followers learn the commit index and apply entries in log order', () => {
    const net = new Network();
    net.elect('S1');
    for (const text of ['x', 'y', 'z']) net.propose('S1', text);
    net.settle();
    for (const id of net.ids) expect(net.applied(id)).toEqual(['x', 'y', 'z']);
  });

  test('a message that only carries the commit index may be delayed, unless a caller waits for it', () => {
    const net = new Network();
    net.elect('S1');
    net.propose('S2', 'x');
    net.deliver({ type: 'propose-request' });
    net.deliver({ to: 'S2' });
    const { from, incarnation, message } = net.take({ type: 'append-response' })[0]!;
    const input = { type: 'message', from, incarnation, message } as const;
    const { messages } = net.server('S1').core.step(net.now, input);
    expect(messages).toMatchObject([
      { to: 'S2', message: { commit: 3, entries: { length: 0 } } },
      { to: 'S3', message: { commit: 3, entries: { length: 0 } }, mayWait: true },
    ]);
    expect(messages[0]).not.toHaveProperty('mayWait');
  });

  test('a leader counts itself only after its own write is complete', () => {
    const net = new Network();
    net.elect('S1');
    net.slowDisk('S1');
    net.propose('S1', 'x');
    net.deliver({ to: 'S2' });
    net.deliver({ from: 'S2' });
    expect(net.status('S1')).toMatchObject({ lastIndex: 3, durableIndex: 2, commitIndex: 2 });
    net.persist('S1');
    expect(net.status('S1').commitIndex).toBe(3);
  });

  test('a leader commits before its own write completes if the followers form a majority', () => {
    const net = new Network();
    net.elect('S1');
    net.slowDisk('S1');
    net.propose('S1', 'x');
    net.settle();
    expect(net.status('S1')).toMatchObject({ durableIndex: 2, commitIndex: 3 });
  });

  test('a leader delays commits while its own disk is far behind', () => {
    const net = new Network({ limits: { maxUncommittedBytes: 100 } });
    net.elect('S1');
    net.slowDisk('S1');
    for (const command of ['x'.repeat(4 * 1024 * 1024 + 1), 'y']) {
      net.propose('S1', command);
      net.settle();
    }
    expect(net.status('S1')).toMatchObject({ durableIndex: 2, commitIndex: 3, lastIndex: 4 });
    net.persist('S1');
    expect(net.status('S1').commitIndex).toBe(4);
  });

  test('a leader retries after a lost request until the follower has all entries', () => {
    const net = new Network();
    net.elect('S1');
    net.propose('S1', 'x');
    net.take();
    net.elapse(300);
    for (const id of net.ids) expect(net.log(id)).toEqual([1, 2, 2]);
  });

  test('a leader retries after a lost acknowledgement', () => {
    const net = new Network();
    net.elect('S1');
    net.propose('S1', 'x');
    net.deliver({ to: 'S2' });
    net.take({ from: 'S2' });
    net.settle();
    net.elapse(300);
    expect(net.status('S1').peers).toMatchObject([{ match: 3, inflight: 0 }, { match: 3 }]);
  });

  test('a leader limits the number of requests in flight to one follower', () => {
    const net = new Network({ limits: { maxInflight: 4 } });
    net.elect('S1');
    net.isolate('S3');
    for (let i = 0; i < 20; i++) net.propose('S1', `${i}`);
    expect(net.sent({ to: 'S2', type: 'append-request' })).toHaveLength(4);
    expect(net.status('S1').peers[0]).toMatchObject({ id: 'S2', inflight: 4 });
    net.settle();
    expect(net.log('S2')).toHaveLength(22);
  });

  test('a leader limits the bytes in flight to one follower', () => {
    const net = new Network({ limits: { maxInflightBytes: 250 } });
    net.elect('S1');
    net.isolate('S3');
    for (let i = 0; i < 20; i++) net.propose('S1', 'x'.repeat(68));
    expect(net.sent({ to: 'S2', type: 'append-request' })).toHaveLength(3);
    net.settle();
    expect(net.log('S2')).toHaveLength(22);
  });

  test('a leader sends one request at a time until it knows where the logs match, then pipelines', () => {
    const net = new Network();
    net.expire('S1');
    while (net.status('S1').role !== 'leader') net.deliver();
    net.propose('S1', 'x');
    net.propose('S1', 'y');
    expect(net.sent({ to: 'S2', type: 'append-request' })).toHaveLength(1);
    expect(net.status('S1').peers[0]).toMatchObject({ state: 'probe', inflight: 1 });
    net.deliver({ to: 'S2' });
    net.deliver({ from: 'S2' });
    expect(net.status('S1').peers[0]).toMatchObject({ state: 'replicate', match: 2, next: 5 });
    net.propose('S1', 'z');
    expect(net.status('S1').peers[0]).toMatchObject({ next: 6, inflight: 2 });
  });

  test.each([{ maxAppendBytes: 200 }, { maxAppendEntries: 2 }])(
    'a leader splits missing entries into requests of limited size: %j',
    (limits) => {
      const net = new Network({ limits });
      net.elect('S1');
      net.isolate('S3');
      for (let i = 0; i < 20; i++) net.propose('S1', 'x'.repeat(40));
      net.settle();
      net.heal();
      let largest = 0;
      net.watch = (_, { messages }) => {
        for (const { message } of messages) {
          if (message.type === 'append-request') {
            largest = Math.max(largest, message.entries.length);
          }
        }
      };
      net.elapse(100);
      expect(net.log('S3')).toEqual(net.log('S1'));
      expect(largest).toBe(2);
    },
  );

  test('a leader refuses proposals while too many bytes are uncommitted, and accepts them afterwards', () => {
    const net = new Network({ limits: { maxUncommittedBytes: 100 } });
    net.elect('S1');
    net.propose('S1', 'x'.repeat(100));
    expect(net.answer('S1', net.propose('S1', 'y'))).toMatchObject({ refusal: 'overloaded' });
    net.settle();
    expect(net.answer('S1', net.propose('S1', 'y'))).toMatchObject({ type: 'appended' });
  });

  test('a proposal forwarded by a follower is refused when the leader is overloaded', () => {
    const net = new Network({ limits: { maxUncommittedBytes: 100 } });
    net.elect('S1');
    net.propose('S1', 'x'.repeat(100));
    const request = net.propose('S2', 'y');
    net.deliver({ to: 'S1', type: 'propose-request' });
    net.settle();
    expect(net.answer('S2', request)).toMatchObject({ refusal: 'overloaded' });
    expect(net.log('S1')).toHaveLength(3);
  });

  test('the limit of uncommitted bytes includes entries of earlier terms', () => {
    const net = new Network({ limits: { maxUncommittedBytes: 100 } });
    net.elect('S1');
    net.propose('S1', 'x'.repeat(100));
    net.deliver({ to: 'S2' });
    net.isolate('S1');
    net.now += 2000;
    net.expire('S2');
    while (net.status('S2').role !== 'leader') net.deliver();
    expect(net.answer('S2', net.propose('S2', 'y'))).toMatchObject({ refusal: 'overloaded' });
    net.settle();
    const taken = net.propose('S2', 'z'.repeat(100));
    expect(net.answer('S2', taken)).toMatchObject({ type: 'appended' });
    expect(net.answer('S2', net.propose('S2', 'y'))).toMatchObject({ refusal: 'overloaded' });
  });

  test('a leader never overwrites or deletes entries of its own log', () => {
    const net = new Network({ logs: { S1: [1, 1, 1] } });
    net.elect('S1');
    net.receive('S1', 'S2', appendRequest({ term: 2, prevIndex: 1, entries: [command(2, 2)] }));
    expect(net.log('S1')).toEqual([1, 1, 1, 2]);
    expect(net.events('S1', 'bad-message')).toHaveLength(1);
    expect(net.status('S1').role).toBe('leader');
  });
});

test('the no-ops of a new leader and of a quorum check can be decoded from their bytes', () => {
  const net = withLeader();
  net.attemptChange('S1', { type: 'remove', id: 'S3' });
  const { bytes } = net.server('S1').core.log.batch(2, Infinity, 2);
  expect(EntryBatch.read(bytes, 2).ofType('noop')).toHaveLength(2);
});

test('a leader still commits while its own disk is behind by exactly 4 MiB', () => {
  const net = withLeader({ limits: { maxUncommittedBytes: 1 } });
  net.slowDisk('S1');
  for (const text of ['x'.repeat(4 * 1024 ** 2 - 32), 'y']) {
    net.propose('S1', text);
    const match = net.status('S1').lastIndex;
    net.receive('S1', 'S2', appendResponse({ term: 2, session: 1, match }));
    net.receive('S1', 'S3', appendResponse({ term: 2, session: 2, match }));
  }
  expect(net.status('S1').commitIndex).toBe(4);
});

test('a retry carries no entries while `maxInflight` is reached', () => {
  const net = withLeader({ members: ['S1', 'S2'], limits: { maxInflight: 1 } });
  net.propose('S1', 'lost');
  net.propose('S1', 'waiting');
  net.take();
  net.expire('S1');
  net.deliver();
  net.deliver();
  expect(net.sent()).toHaveProperty('0.entries.length', 0);
});

test('a request with entries is never delayed', () => {
  const net = withLeader();
  const commands = [{ type: 'command', data: Buffer.from('x') }] as const;
  const { messages } = net
    .server('S1')
    .step(net.now, { type: 'propose', id: 1, commands, forward: false });
  expect(messages.map(({ mayWait }) => mayWait)).toEqual([undefined, undefined]);
});

test('a leader throws instead of sending entries that would leave a gap', () => {
  const net = withLeader();
  net.server('S1').core.log.batch = () => EntryBatch.of([command(4, 2)]);
  expect(() => net.propose('S1', 'x')).toThrow('the entries of a request start at next');
});

test('a leader rejects proposals when exactly `maxUncommittedBytes` are uncommitted', () => {
  const net = withLeader({ limits: { maxUncommittedBytes: 33 } });
  net.propose('S1', 'x');
  expect(net.answer('S1', net.propose('S1', 'y'))).toMatchObject({ refusal: 'overloaded' });
});
