import { root, temporaryFolder, until } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';
import { places, startApplication } from './volumes/application.mjs';
import { isSince, releasesSince, unpack } from './volumes/archives.mjs';
import { restore } from './volumes/restore.js';

/** @param hasLeases false after a restore, which revokes them */
async function expectWhole(volumeDir: string, version: string, hasLeases: boolean) {
  const { app, stock, mail, send, countOnce } = await startApplication(root, volumeDir);
  onTestFinished(() => app.close());

  for (const place of places) {
    const lock = hasLeases && ((await send('GET', `/locks/${place}`)) as { lease: number });
    const { items } = (await send('GET', `/kv?prefix=${place}/`)) as { items: unknown };
    expect(items).toMatchObject([
      { value: '1' },
      ...(lock ? [{ value: 'é', lease: lock.lease }] : []),
      { value: 'tea', ttlMs: expect.any(Number) as number },
      { value: expect.stringContaining(`${version}.`) as string },
    ]);
    await countOnce(place);
    expect(await app.db.get(`${place}/count`)).toBe('1');
  }
  const tea = new Map([['tea', 3n]]);
  expect(await stock.read((state) => state)).toEqual({ snapshot: tea, log: tea });

  if (!isSince('0.3', version)) return;
  const jobs: unknown[] = [];
  const stop = new AbortController();
  const working = mail().work((job) => jobs.push(job), { signal: stop.signal });
  await until('both jobs have run', () => jobs.length === places.length);
  stop.abort();
  await working;
  expect(jobs).toMatchObject(places.map((place) => ({ data: { place } })));
}

it.each(releasesSince('0.2'))(
  'a volume of %s opens with its keys, leases, locks, idempotency keys, typed state and jobs',
  (version) => expectWhole(unpack(version, temporaryFolder(onTestFinished)), version, true),
);

it.each(releasesSince('0.2'))(
  'a backup of %s is restored with its keys, idempotency keys, typed state and jobs',
  async (version) => {
    const volumeDir = temporaryFolder(onTestFinished);
    await restore(version, volumeDir);
    await expectWhole(volumeDir, version, false);
  },
);
