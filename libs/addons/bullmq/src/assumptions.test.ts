import { readFileSync } from 'node:fs';
import { warnings } from '@quorate/test-kit/warnings';
import { Job, Worker } from 'bullmq';
import { afterEach, expect, it, vi } from 'vitest';
import { brokenAssumptions, testedVersion, warnIfBroken } from './assumptions.js';

type Methods = Record<string, (this: Record<string, unknown>) => unknown>;

/** Replaces a private method, as a later version of BullMQ might. */
function change({ prototype }: { prototype: unknown }, name: string, method: Methods[string]) {
  vi.spyOn(prototype as Methods, name).mockImplementation(method);
}

afterEach(() => vi.restoreAllMocks());

it('the installed BullMQ does all that Quorate relies on', async () => {
  expect(await brokenAssumptions()).toEqual([]);
});

it('the tested version of BullMQ is the one that package.json installs', () => {
  const manifest: unknown = JSON.parse(
    readFileSync(new URL('../package.json', import.meta.url), 'utf8'),
  );
  expect(manifest).toMatchObject({ dependencies: { bullmq: testedVersion } });
});

it.each([
  ['ignores the due time of a claim', Worker, 'updateDelays', undefined, /may stall/],
  ['retries each error', Job, 'shouldRetryJob', [true, 0], /may run again/],
  ['closes without a call', Worker, 'whenCurrentJobsFinished', undefined, /may take long/],
])('the check notices a BullMQ that %s', async (_change, owner, name, result, sentence) => {
  change(owner, name, () => result);
  expect(await brokenAssumptions()).toEqual([expect.stringMatching(sentence)]);
});

it('the check notices a BullMQ that calls the factory without its worker and its flags', async () => {
  change(Worker, 'createBackend', function () {
    const factory = this.backendFactory as (name: string) => unknown;
    this.backend = factory('check');
  });
  expect((await brokenAssumptions()).join()).toMatch(
    /which class.*Nest may not stop.*jobs to Redis/,
  );
});

it('only a newer BullMQ that breaks an assumption causes a warning, and only one', async () => {
  const warned = warnings();
  await warnIfBroken('6.1000.0');
  change(Worker, 'updateDelays', () => undefined);
  await warnIfBroken(testedVersion);
  expect(warned).toEqual([]);
  await warnIfBroken('6.1000.0');
  await warnIfBroken('6.1000.0');
  expect(warned).toEqual([expect.stringMatching(/^BullMQ 6\.1000\.0 differs.*may stall/)]);
});
