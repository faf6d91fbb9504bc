import { describe, expect, test } from 'vitest';
import type { Acknowledged } from '../../src/core/acknowledgements.js';
import { appendRequest, command, heartbeat, voteRequest } from '../cluster/messages.js';
import { type Network, withLeader } from '../cluster/network.js';

/** S2 tells a server what it has seen of that server's disk. The defaults match `withLeader`. */
function report(net: Network, nodeId: string, fields: Partial<Acknowledged> = {}): void {
  const seen = { nodeId, incarnation: `${nodeId}#1`, term: 2, index: 2, entryTerm: 2, ...fields };
  net.step(nodeId, { type: 'acknowledged', peer: 'S2', seen });
}

/** S3 has two entries, and knows that it had three. */
function withRollback(): Network {
  const net = withLeader();
  report(net, 'S3', { index: 3 });
  return net;
}

function commitAtS3(net: Network, index: number): void {
  net.receive(
    'S3',
    'S1',
    appendRequest({
      term: 2,
      prevIndex: index - 1,
      prevTerm: 2,
      entries: [command(index, 2)],
      commit: index,
    }),
  );
}

function isRepairedBy(net: Network, known: number, term = 2): boolean {
  net.receive('S3', 'S1', heartbeat({ term, known }));
  return net.server('S3').core.rollback === null;
}

describe('detecting a rolled-back volume', () => {
  test('a server that has exactly what it acknowledged is not rolled back', () => {
    const net = withLeader();
    report(net, 'S1');
    expect(net.status('S1')).toMatchObject({ role: 'leader', rolledBack: [] });
  });

  test.each([{ term: 3 }, { index: 3 }, { entryTerm: 3 }])(
    'a leader that has less than %o steps down and reports its rollback',
    (seen) => {
      const net = withLeader();
      report(net, 'S1', seen);
      expect(net.status('S1')).toMatchObject({ term: seen.term ?? 2, rolledBack: ['S1'] });
      expect(net.events('S1', 'stepped-down')).toMatchObject([{ reason: 'storage-fault' }]);
    },
  );

  test('several reports cause one event, and the highest term and index count', () => {
    const net = withRollback();
    report(net, 'S3', { term: 5, index: 9 });
    report(net, 'S3', { term: 4, index: 7 });
    expect(net.server('S3').core.rollback).toEqual({ term: 5, index: 9 });
    expect(net.events('S3', 'rolled-back')).toMatchObject([
      { peer: 'S2', term: 2, index: 3, lastIndex: 2 },
    ]);
  });

  test('a leader lists a rolled-back follower until the follower confirms a heartbeat', () => {
    const net = withRollback();
    net.step('S1', { type: 'peer-rolled-back', peer: 'S3' });
    net.elapse(300);
    expect(net.status('S1').rolledBack).toEqual(['S3']);
    net.propose('S1', 'x');
    net.elapse(300);
    expect(net.status('S1').rolledBack).toEqual([]);
  });

  test('a follower emits an event for the rollback of a peer', () => {
    const net = withLeader();
    net.step('S2', { type: 'peer-rolled-back', peer: 'S3' });
    expect(net.events('S2', 'peer-rolled-back')).toMatchObject([{ peer: 'S3' }]);
  });
});

describe('a rolled-back server', () => {
  test('neither campaigns nor votes', () => {
    const net = withRollback();
    net.expire('S3');
    net.receive('S3', 'S2', voteRequest({ term: 3, lastIndex: 9, lastTerm: 2 }));
    expect(net.sent()).toEqual([]);
  });

  test('is repaired only when the entries that it had are committed and durable again', () => {
    const net = withRollback();
    expect(isRepairedBy(net, 2)).toBe(false);
    net.slowDisk('S3');
    commitAtS3(net, 3);
    expect(isRepairedBy(net, 3)).toBe(false);
    net.persist('S3');
    expect(isRepairedBy(net, 3)).toBe(true);
    expect(net.events('S3', 'rollback-repaired')).toMatchObject([{ index: 3 }]);
  });

  test('is not repaired by a leader that does not know the commit index yet', () => {
    const net = withRollback();
    commitAtS3(net, 3);
    expect(isRepairedBy(net, 0)).toBe(false);
  });

  test.each([
    ['need not reach later commits of the same term', 2, true],
    ['must reach the commit index of a new term', 3, false],
  ])('%s', (_, term, isRepaired) => {
    const net = withRollback();
    commitAtS3(net, 3);
    expect(isRepairedBy(net, 4)).toBe(false);
    commitAtS3(net, 4);
    expect(isRepairedBy(net, 9, term)).toBe(isRepaired);
  });
});
