import { expect, it, onTestFinished, vi } from 'vitest';
import { UnreachableMembers } from './unreachable-members.js';

it('lists a member only while it has had no connection for six seconds in a row', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const peer = { id: 'n2', connected: false, error: null, protocol: null };
  const members = new UnreachableMembers(() => [peer, { ...peer, id: 'n3', connected: true }]);
  const listAfter = (ms: number, connected: boolean) => {
    vi.advanceTimersByTime(ms);
    peer.connected = connected;
    return members.list();
  };
  expect([listAfter(0, false), listAfter(5999, false)]).toEqual([[], []]);
  expect(listAfter(1, false)).toEqual(['n2']);
  expect([listAfter(1, true), listAfter(1, false)]).toEqual([[], []]);
});
