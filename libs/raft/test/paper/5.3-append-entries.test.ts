import { describe, expect, test } from 'vitest';
import { appendRequest, command, configuration, heartbeat } from '../cluster/messages.js';
import { Network, withLeader } from '../cluster/network.js';

describe('§5.3 AppendEntries, receiver implementation in figure 2', () => {
  /** S1 follows S2 in term 4. The entries of its log have the terms 1, 1, 2 and 2. */
  function follower(): Network {
    const net = new Network({ logs: { S1: [1, 1, 2, 2] } });
    net.receive('S1', 'S2', heartbeat({ term: 4 }));
    net.take();
    return net;
  }

  test('1. a follower refuses a request with term < currentTerm', () => {
    const net = follower();
    net.receive(
      'S1',
      'S3',
      appendRequest({ term: 3, prevIndex: 4, prevTerm: 2, entries: [command(5, 3)] }),
    );
    expect(net.log('S1')).toEqual([1, 1, 2, 2]);
    expect(net.sent({ to: 'S3' })).toMatchObject([{ match: null, term: 4 }]);
  });

  test.each([
    ['it has no entry at prevLogIndex', 9, 2, 4, 2],
    ['its entry at prevLogIndex has a lower term', 4, 4, 4, 2],
    ['its entry at prevLogIndex has a higher term', 4, 1, 2, 1],
  ])('2. a follower refuses when %s', (_, prevIndex, prevTerm, conflictIndex, conflictTerm) => {
    const net = follower();
    net.receive('S1', 'S2', appendRequest({ term: 4, prevIndex, prevTerm }));
    expect(net.sent({ to: 'S2' })).toMatchObject([
      { match: null, rejectedIndex: prevIndex, conflictIndex, conflictTerm },
    ]);
    expect(net.log('S1')).toEqual([1, 1, 2, 2]);
  });

  test('3. a follower deletes a conflicting entry and all entries after it', () => {
    const net = follower();
    net.receive(
      'S1',
      'S2',
      appendRequest({ term: 4, prevIndex: 2, prevTerm: 1, entries: [command(3, 3)] }),
    );
    expect(net.log('S1')).toEqual([1, 1, 3]);
    expect(net.events('S1', 'log-truncated')).toMatchObject([{ from: 3, to: 4 }]);
    expect(net.sent({ to: 'S2' })).toMatchObject([{ match: 3 }]);
  });

  test('3. a follower deletes nothing when it already has the entries of a late request', () => {
    const net = follower();
    net.receive('S1', 'S2', appendRequest({ term: 4, prevIndex: 1, entries: [command(2, 1)] }));
    expect(net.log('S1')).toEqual([1, 1, 2, 2]);
    // The request proves that the logs match up to entry 2, not beyond.
    expect(net.sent({ to: 'S2' })).toMatchObject([{ match: 2 }]);
  });

  test('4. a follower appends only new entries when requests overlap or are duplicated', () => {
    const net = follower();
    const request = appendRequest({
      term: 4,
      prevIndex: 3,
      prevTerm: 2,
      entries: [command(4, 2), command(5, 4)],
    });
    net.receive('S1', 'S2', request);
    const bytesOf = (index: number) => net.server('S1').core.log.entryAt(index)?.data.buffer;
    const kept = [bytesOf(4), bytesOf(5)];
    net.receive('S1', 'S2', request);
    expect(net.log('S1')).toEqual([1, 1, 2, 2, 4]);
    expect(bytesOf(4)).toBe(kept[0]);
    expect(bytesOf(5)).toBe(kept[1]);
  });

  test('5. a follower commits up to leaderCommit, but not beyond the last entry of the request', () => {
    const net = follower();
    net.receive('S1', 'S2', appendRequest({ term: 4, prevIndex: 2, prevTerm: 1, commit: 4 }));
    // The logs are known to match up to entry 2. Entries 3 and 4 may differ from the leader's.
    expect(net.status('S1').commitIndex).toBe(2);
    net.receive('S1', 'S2', appendRequest({ term: 4, prevIndex: 4, prevTerm: 2, commit: 3 }));
    expect(net.status('S1').commitIndex).toBe(3);
  });

  test('5. the commit index of a follower never decreases', () => {
    const net = follower();
    net.receive('S1', 'S2', appendRequest({ term: 4, prevIndex: 4, prevTerm: 2, commit: 4 }));
    net.receive('S1', 'S2', appendRequest({ term: 4, prevIndex: 4, prevTerm: 2, commit: 2 }));
    net.receive('S1', 'S2', heartbeat({ term: 4, commit: 1 }));
    expect(net.status('S1').commitIndex).toBe(4);
  });

  test('a follower acknowledges entries only after they are durable', () => {
    const net = follower();
    net.slowDisk('S1');
    net.receive(
      'S1',
      'S2',
      appendRequest({ term: 4, prevIndex: 4, prevTerm: 2, entries: [command(5, 4)] }),
    );
    expect(net.sent({ from: 'S1' })).toEqual([]);
    net.persist('S1');
    expect(net.sent({ from: 'S1' })).toMatchObject([{ type: 'append-response', match: 5 }]);
  });

  test('a follower acknowledges a duplicate request only after the entries are durable', () => {
    const net = follower();
    net.slowDisk('S1');
    const request = appendRequest({ term: 4, prevIndex: 4, prevTerm: 2, entries: [command(5, 4)] });
    net.receive('S1', 'S2', request);
    net.receive('S1', 'S2', request);
    expect(net.server('S1').writes).toHaveLength(1);
    expect(net.sent({ from: 'S1' })).toEqual([]);
    net.persist('S1');
    expect(net.sent({ from: 'S1' })).toMatchObject([{ match: 5 }, { match: 5 }]);
  });

  test('a follower sends a refusal without waiting for its disk', () => {
    const net = follower();
    net.slowDisk('S1');
    net.receive('S1', 'S2', appendRequest({ term: 4, prevIndex: 9, prevTerm: 2 }));
    expect(net.sent({ from: 'S1' })).toMatchObject([{ match: null }]);
  });

  test('a request of the current leader resets the election timeout, even if it is refused', () => {
    const net = follower();
    net.now += 400;
    net.receive('S1', 'S2', appendRequest({ term: 4, prevIndex: 9, prevTerm: 4 }));
    expect(net.status('S1')).toMatchObject({ electionInMs: 750, leaderContactMs: 0 });
  });

  test('a request of an older leader does not reset the election timeout', () => {
    const net = follower();
    net.now += 400;
    net.receive('S1', 'S3', appendRequest({ term: 3 }));
    expect(net.status('S1').electionInMs).toBe(350);
  });

  test('a follower returns to the previous configuration when the latest one is truncated', () => {
    const net = follower();
    const smaller = configuration(5, 4, net.status('S1').configuration.members.slice(0, 2));
    net.receive(
      'S1',
      'S2',
      appendRequest({ term: 4, prevIndex: 4, prevTerm: 2, entries: [smaller] }),
    );
    expect(net.status('S1').configuration).toMatchObject({ index: 5 });
    net.receive(
      'S1',
      'S3',
      appendRequest({ term: 5, prevIndex: 4, prevTerm: 2, entries: [command(5, 5)] }),
    );
    expect(net.status('S1').configuration).toMatchObject({ index: 1 });
  });
});

test('a follower with a storage fault still takes the commit index from a request without entries', () => {
  const net = new Network();
  net.stallDisk('S1');
  net.receive('S1', 'S2', appendRequest({ term: 1, commit: 1 }));
  expect(net.status('S1').commitIndex).toBe(1);
});

test('a follower reports a second leader of the same term, and names the first', () => {
  const net = withLeader();
  net.receive('S2', 'S3', appendRequest({ term: 2 }));
  expect(net.events('S2', 'bad-message')).toMatchObject([
    { peer: 'S3', reason: 'claims to lead term 2, which S1 leads' },
  ]);
});
