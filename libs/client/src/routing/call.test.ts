import { expect, it } from 'vitest';
import { QuorateError } from '../error.js';
import { Call } from './call.js';

it('a write that times out during a retry does not attribute its unknown outcome to the earlier rejection', async () => {
  const call = new Call({ timeoutMs: 1, signal: undefined });
  call.sending('write');
  call.attemptFailed(new QuorateError('not-bootstrapped', 'No cluster.', { status: 503 }));
  call.sending('write');
  await expect(call.result).rejects.toMatchObject({ code: 'not-bootstrapped', outcome: 'unknown' });
  await expect(call.result).rejects.toThrow('the outcome of another attempt is unknown');
});
