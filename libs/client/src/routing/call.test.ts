import { expect, it } from 'vitest';
import type { Client } from '../client.js';
import { QuorateError } from '../error.js';
import { after, FakeCluster, refusal } from '../test/fake-cluster.js';
import { Call } from './call.js';

it('a write that times out during a retry does not attribute its unknown outcome to the earlier rejection', async () => {
  const call = new Call({ timeoutMs: 1, signal: undefined });
  call.sending('write');
  call.attemptFailed(new QuorateError('not-bootstrapped', 'No cluster.', { status: 503 }));
  call.sending('write');
  await expect(call.result).rejects.toMatchObject({ code: 'not-bootstrapped', outcome: 'unknown' });
  await expect(call.result).rejects.toThrow('the outcome of another attempt is unknown');
});

it.each([
  ['a client', (db: Client) => db],
  ['a client with a prefix', (db: Client) => db.withPrefix('shop/')],
])('the stack of a rejected call of %s has the function that awaits it', async (_, clientOf) => {
  const cluster = new FakeCluster();
  cluster.answer('POST /batch', refusal(403, 'needs-writer'));
  async function placeOrder() {
    await clientOf(cluster.connect()).set('a', '1');
  }
  expect(((await after(0, placeOrder())) as Error).stack).toContain('placeOrder');
});

it('a call that times out after a node’s own timeout names the timeout of the caller', async () => {
  const call = new Call({ timeoutMs: 7, signal: undefined });
  call.sending('write');
  const details = { status: 504, outcome: 'unknown' } as const;
  call.attemptFailed(new QuorateError('deadline', 'No response within 5000 ms.', details));
  await expect(call.result).rejects.toMatchObject({ code: 'deadline', outcome: 'unknown' });
  await expect(call.result).rejects.toThrow('The call has waited 7 ms in all.');
});
