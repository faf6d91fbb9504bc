import { expect, it, onTestFinished, vi } from 'vitest';
import { Requests } from './requests.js';

/** Starts a broadcast with acknowledgements, while these servers are listed. */
function broadcastTo(listed: string[]) {
  const requests = new Requests(() => [...listed]);
  const acks: unknown[] = [];
  const ended = vi.fn();
  const options = { requestId: 'id', timeoutMs: 60_000, onAck: (one: unknown) => acks.push(one) };
  void requests.ask(() => undefined, options).then(ended);
  async function isComplete(): Promise<boolean> {
    await new Promise(setImmediate);
    return ended.mock.calls.length > 0;
  }
  return { requests, acks, isComplete };
}

it("a server that is not listed yet takes no other server's place, and its sockets count", async () => {
  const { requests, acks, isComplete } = broadcastTo(['old']);
  requests.onCount('empty', 'id', 0);
  expect(await isComplete()).toBe(false);
  requests.onCount('new', 'id', 1);
  requests.onCount('old', 'id', 1);
  requests.onAck('old', 'id', 'ann');
  expect(await isComplete()).toBe(false);
  requests.onAck('new', 'id', 'bob');
  expect([await isComplete(), acks]).toEqual([true, ['ann', 'bob']]);
});

it('a server that leaves without a response counts as one without sockets', async () => {
  const listed = ['leaving'];
  const { requests, isComplete } = broadcastTo(listed);
  listed.pop();
  requests.onServersChanged();
  expect(await isComplete()).toBe(true);
});

it('a socket that was asked must acknowledge, also if its server leaves', async () => {
  const listed = ['leaving'];
  const { requests, isComplete } = broadcastTo(listed);
  requests.onCount('leaving', 'id', 1);
  requests.onAck('uncounted', 'id', 'bob');
  listed.pop();
  requests.onServersChanged();
  expect(await isComplete()).toBe(false);
  requests.onAck('leaving', 'id', 'ann');
  expect(await isComplete()).toBe(true);
});

it('a request still waits for a server while the list is incomplete', async () => {
  let listed: string[] | null = ['old'];
  const requests = new Requests(() => listed);
  const asked = requests.ask(() => undefined, { requestId: 'id' });
  await new Promise(setImmediate);
  listed = null;
  requests.onServersChanged();
  await new Promise(setImmediate);
  requests.onAnswer('old', 'id', ['ann']);
  expect(await asked).toEqual({ error: null, values: ['ann'] });
});

it('a server that cannot join the list waits for that until five seconds after its start', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const requests = new Requests(() => null);
  await vi.advanceTimersByTimeAsync(2000);
  const admitted = vi.fn();
  void requests.untilListed().then(admitted);
  await vi.advanceTimersByTimeAsync(2999);
  expect(admitted).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(1);
  expect(admitted).toHaveBeenCalled();
  await requests.untilListed();
});
