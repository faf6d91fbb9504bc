import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { releasesSince, root, temporaryFolder, until } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';
import { archiveOf, hasQueue, places, startApplication } from './volumes/application.mjs';

it.each(releasesSince('0.2'))(
  'a volume of $version opens with its keys, leases, locks, idempotency keys, typed state and jobs',
  async ({ version }) => {
    const archive = archiveOf(version);
    expect(existsSync(archive), `Record ${archive} with \`npm run volumes\``).toBe(true);
    const volumeDir = temporaryFolder(onTestFinished);
    execFileSync('tar', ['-xzf', archive, '-C', volumeDir]);
    const { app, stock, mail, send, countOnce } = await startApplication(root, volumeDir);
    onTestFinished(() => app.close());

    for (const place of places) {
      const { lease } = (await send('GET', `/locks/${place}`)) as { lease: number };
      const { items } = (await send('GET', `/kv?prefix=${place}/`)) as { items: unknown };
      expect(items).toMatchObject([
        { value: '1' },
        { value: 'é', lease },
        { value: 'tea', ttlMs: expect.any(Number) as number },
        { value: expect.stringContaining(`${version}.`) as string },
      ]);
      await countOnce(place);
      expect(await app.db.get(`${place}/count`)).toBe('1');
    }
    const tea = new Map([['tea', 3n]]);
    expect(await stock.read((state) => state)).toEqual({ snapshot: tea, log: tea });

    if (!hasQueue(version)) return;
    const jobs: unknown[] = [];
    const stop = new AbortController();
    const working = mail().work((job) => jobs.push(job), { signal: stop.signal });
    await until('both jobs have run', () => jobs.length === places.length);
    stop.abort();
    await working;
    expect(jobs).toMatchObject(places.map((place) => ({ data: { place } })));
  },
);
