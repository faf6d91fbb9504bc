import { describe, expect, test } from 'vitest';
import type { AppendRequest } from '../../src/core/message.js';
import { type Network, withLeader } from '../cluster/network.js';

/** Reads at S1 every millisecond. Returns the number of entries in each append request to S3. */
function requestsDuringReads(net: Network, ms: number): number[] {
  const sizes: number[] = [];
  net.watch = (_, { messages }) => {
    for (const { to, message } of messages) {
      if (to === 'S3' && message.type === 'append-request') sizes.push(message.entries.length);
    }
  };
  for (let passed = 0; passed < ms; passed++) {
    net.read('S1');
    net.elapse(1);
  }
  return sizes;
}

describe('an append request without a response is retried without entries, once per heartbeat interval', () => {
  test.each([
    ['a probe', true],
    ['a pipelined request', false],
  ])('%s', (_, reconnects) => {
    const net = withLeader();
    net.slowDisk('S3');
    net.propose('S1', 'slow');
    if (reconnects) net.step('S1', { type: 'connection-changed', peer: 'S3', connected: true });
    const first = net.sent({ to: 'S3' }).at(-1) as AppendRequest;
    expect(first.entries).toHaveLength(1);
    net.settle();
    expect(requestsDuringReads(net, 250)).toEqual([0, 0, 0]);
  });
});

test('a follower with a storage fault gets no entries, even if it can still acknowledge empty requests', () => {
  const net = withLeader();
  net.step('S3', { type: 'persist-failed', write: 0, fault: 'failed' });
  net.elapse(100);
  net.propose('S1', 'dropped');
  expect(requestsDuringReads(net, 500).filter((size) => size > 0)).toEqual([]);
  net.step('S3', { type: 'persisted', write: 0 });
  net.elapse(100);
  expect(net.applied('S3')).toEqual(['dropped']);
});
