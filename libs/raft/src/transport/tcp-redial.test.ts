import { expect, onTestFinished, test, vi } from 'vitest';
import { dialAsN2, n2, startN1 } from './test/wire.js';

/** n1 has failed to dial n2 so often that its next attempt is at least half a second away. */
async function inBackoff() {
  const { node, handler, address } = await startN1();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  // An attempt at an invalid address fails synchronously.
  const addressOf = vi.fn(() => 'nowhere');
  Object.assign(handler, { directory: { addressOf, refusalOf: () => null } });
  node.setPeers([{ id: 'n2', incarnation: n2.incarnation, address: 'nowhere' }]);
  const nextAttempts = (count: number) => {
    addressOf.mockClear();
    while (addressOf.mock.calls.length < count) vi.advanceTimersToNextTimer();
  };
  nextAttempts(10);
  const attemptsAfterHello = async (from = n2) => {
    addressOf.mockClear();
    await dialAsN2(address, 'control', from);
    vi.advanceTimersByTime(1);
    return addressOf.mock.calls.length;
  };
  return { nextAttempts, attemptsAfterHello };
}

test('a peer that connects is dialled without the backoff, at most once a second', async () => {
  const { nextAttempts, attemptsAfterHello } = await inBackoff();
  expect(await attemptsAfterHello()).toBe(1);
  expect(await attemptsAfterHello()).toBe(0);
  nextAttempts(3);
  expect(await attemptsAfterHello()).toBe(1);
});

test.each([
  ['a rejected handshake', { clusterId: 'c2' }],
  ["a node with the peer's id and another volume", { incarnation: 'c' }],
])('%s does not skip the backoff', async (_, difference) => {
  const { attemptsAfterHello } = await inBackoff();
  expect(await attemptsAfterHello({ ...n2, ...difference })).toBe(0);
});
