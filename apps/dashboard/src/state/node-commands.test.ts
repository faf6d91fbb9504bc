import { afterEach, expect, test, vi } from 'vitest';
import { servicesSeeing } from '../../test/services.js';
import { observed } from '../../test/observed.js';

afterEach(() => vi.unstubAllGlobals());

test('the error of a failed start goes once the node reports again', async () => {
  const failure = {
    code: 'timeout',
    message: 'n3 runs, but does not answer.',
    outcome: 'unknown',
    retryable: false,
    leader: null,
  };
  vi.stubGlobal('fetch', () => Promise.resolve(Response.json(failure, { status: 504 })));
  const services = servicesSeeing(observed());
  await services.nodeCommands.perform('n3', 'start');
  expect(services.nodeCommands.problem('n3')?.message).toBe(failure.message);
  services.cluster.callbacks.announce([
    { kind: 'liveness', node: 'n3', liveness: 'live', how: null },
  ]);
  expect(services.nodeCommands.problem('n3')).toBeNull();
});
