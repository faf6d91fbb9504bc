import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { QuorateError } from '../error.js';
import { after, FakeCluster, systemError } from '../test/fake-cluster.js';
import type { Terms } from '../time/deadline.js';
import { isRefusal, kindOf } from './failure-kind.js';
import { retry } from './retry.js';

const failure = (code: string, outcome: QuorateError['outcome'] = 'not-applied') =>
  new QuorateError(code, code, { outcome });

describe('the kind of a failure', () => {
  it.each([
    ['no-leader', 'outage', false],
    ['unreachable', 'outage', false],
    ['session-expired', 'outage', false],
    ['quota-exceeded', 'refused-for-now', true],
    ['older-member', 'refused-for-now', true],
    ['payload-too-large', 'too-large', true],
    ['condition-failed', 'refused', true],
    ['closed', 'ended', false],
    ['unexpected', 'unexpected', false],
  ])('of %s is %s', (code, kind, isRefused) => {
    expect([kindOf(failure(code)), isRefusal(failure(code))]).toEqual([kind, isRefused]);
  });

  it.each([413, 414, 431])("a proxy's %i is a refusal that has changed nothing", async (status) => {
    const cluster = new FakeCluster();
    cluster.intercept = ({ route }) =>
      ['POST /batch', 'PUT /kv'].includes(route) ? new Response('<html>', { status }) : undefined;
    const error = await after(100, cluster.connect().set('a', '1'));
    expect(error).toMatchObject({ code: 'not-a-node', status, outcome: 'not-applied' });
    expect([kindOf(error), isRefusal(error)]).toEqual(['too-large', true]);
  });

  it("a proxy's 413 is no refusal if an earlier attempt may have arrived", async () => {
    const cluster = new FakeCluster();
    const tooLarge = () => new Response('<html>', { status: 413 });
    cluster.answer('POST /batch', systemError('ECONNRESET'), tooLarge());
    const error = await after(1000, cluster.connect().set('a', '1'));
    expect(error).toMatchObject({ status: 413, outcome: 'unknown' });
    expect([kindOf(error), isRefusal(error)]).toEqual(['too-large', false]);
  });
});

describe('retry', () => {
  /** A call that fails with these errors in turn, and then with the last one. */
  function failing(...errors: QuorateError[]) {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    return vi.fn<(terms: Terms) => Promise<string>>(() =>
      Promise.reject(errors.length > 1 ? errors.shift()! : errors[0]!),
    );
  }

  it('repeats a call in an outage, with the time that is left, about once a second', async () => {
    const call = failing(failure('no-leader'));
    const onRetry = vi.fn<(error: unknown) => void>();
    const ending = retry(call, { timeoutMs: 10_000, onRetry });
    expect(await after(8000, ending)).toBe('open');
    expect(await after(2000, ending)).toMatchObject({ code: 'no-leader' });
    expect(call.mock.calls.length).toBeGreaterThan(12);
    expect(call.mock.calls.length).toBeLessThan(22);
    expect(call.mock.calls[0]?.[0].timeoutMs).toBe(10_000);
    expect(call.mock.lastCall?.[0].timeoutMs).toBeLessThan(1300);
    expect(onRetry).toHaveBeenCalledTimes(call.mock.calls.length - 1);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('does not repeat a refusal', async () => {
    const full = failure('quota-exceeded');
    expect(await after(0, retry(failing(full)))).toBe(full);
  });

  it('keeps the doubt of an earlier call', async () => {
    const call = failing(failure('unreachable', 'unknown'), failure('payload-too-large'));
    expect(await after(100, retry(call))).toMatchObject({
      code: 'payload-too-large',
      outcome: 'unknown',
    });
  });

  it('ends when the signal aborts, also if the call ignores the signal', async () => {
    const control = new AbortController();
    const ending = retry(failing(failure('no-leader')), { signal: control.signal });
    await after(5000, ending);
    control.abort();
    expect(await after(0, ending)).toMatchObject({ code: 'aborted' });
  });
});

describe("the words of an error's message", () => {
  it.each(['bad port', 'other'])(
    'such as %j do not decide the outcome of a write',
    async (words) => {
      const cluster = new FakeCluster();
      cluster.answer('DELETE /kv', new Error(words));
      const error = await after(100, cluster.connect().removePrefix('a'));
      expect(error).toMatchObject({ code: 'unreachable', outcome: 'unknown' });
    },
  );
});
