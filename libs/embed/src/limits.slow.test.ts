import { join } from 'node:path';
import { roomShortage } from '@quorate/client/internals';
import { eventually, freePorts, temporaryFolder } from '@quorate/test-kit';
import { warnings as processWarnings } from '@quorate/test-kit/warnings';
import { expect, it, onTestFinished, vi } from 'vitest';
import { embed, type Embedded, type EmbedOptions, StartError } from './index.js';

async function start(options: EmbedOptions) {
  const warnings: string[] = [];
  const logger = { info: vi.fn(), error: vi.fn(), warn: (text: string) => warnings.push(text) };
  const app = await embed({ logger, ...options });
  onTestFinished(() => app.close({ timeoutMs: 0 }));
  return { app, db: app.db, warnings };
}

const hasSizes = (app: Embedded, sizes: Record<string, number>) =>
  eventually(async () => {
    const { items } = await app.db.limits();
    expect(Object.fromEntries(items.map((one) => [one.prefix, one.limitBytes]))).toEqual(sizes);
  });

it('the option limits holds from the first write, and an operator can replace it', async () => {
  const { db } = await start({ inMemory: true, limits: { 'cache/': '90' } });
  await expect(db.set('cache/a', 'x'.repeat(50))).rejects.toMatchObject({ prefix: 'cache/' });
  await db.set('cache/a', 'x'.repeat(15));
  expect(await roomShortage(db, 'cache/')).toEqual({ excessBytes: 10, keepBytes: 4 });
  await db.setLimit('cache/', '1MiB');
  await db.set('cache/a', 'x'.repeat(50));
});

it('replicas of two releases agree on the smallest limits, and a rollback restores the old ones', async () => {
  const [dir, port] = [temporaryFolder(onTestFinished), await freePorts(2)];
  const open = async (n: number, limits?: EmbedOptions['limits']) => {
    const variables = {
      RAFT_NODE_ID: `n${n}`,
      RAFT_VOLUME_DIR: join(dir, `n${n}`),
      RAFT_INITIAL_MEMBERS: `n1=127.0.0.1:${port},n2=127.0.0.1:${port + 1}`,
    };
    return (await start({ variables, limits })).app;
  };
  const [older, newer] = [{ 'a/': '1kB' }, { 'a/': '2kB', 'b/': '3kB' }];
  const apps = await Promise.all([open(1, older), open(2, older)]);
  const deploy = async (i: 0 | 1, limits?: EmbedOptions['limits']) => {
    await apps[i].close();
    return (apps[i] = await open(i + 1, limits));
  };
  await hasSizes(apps[0], { 'a/': 1000 });
  await hasSizes(await deploy(0, newer), { 'a/': 1000, 'b/': 3000 });
  await hasSizes(await deploy(1, newer), { 'a/': 2000, 'b/': 3000 });
  await hasSizes(await deploy(0), { 'a/': 2000, 'b/': 3000 });
  await hasSizes(await deploy(1, older), { 'a/': 1000 });
});

it('a new option counts the keys that a volume already has, and a start without it ends the limit', async () => {
  const variables = { RAFT_VOLUME_DIR: temporaryFolder(onTestFinished) };
  const before = await start({ variables });
  for (let i = 0; i < 21; i++) {
    await Promise.all(Array.from({ length: 1000 }, (_, j) => before.db.set(`a/${i}/${j}`, '')));
  }
  const { usedBytes } = await before.db.usage('a/');
  await before.app.close();

  const limited = await start({ variables, limits: { 'a/': `${usedBytes}` } });
  await eventually(async () =>
    expect((await limited.db.limits()).items).toMatchObject([{ usedBytes }]),
  );
  await expect(limited.db.set('a/more', '')).rejects.toMatchObject({ prefix: 'a/' });
  await limited.app.close();

  const after = await start({ variables });
  await hasSizes(after.app, {});
  await after.db.set('a/more', '');
});

it.each<[unknown, string]>([
  ['40MiB', 'limits must be sizes by their prefixes'],
  [new Map([['a/', '1MiB']]), 'limits must be sizes by their prefixes'],
  [{ snapshotEntries: 100 }, "limits['snapshotEntries'] must be text: a size such as 40MiB"],
  [{ 'a/': '120%' }, "limits['a/'] must be text"],
  [{ '': '1MiB' }, 'A prefix in limits must have 1 to 1024 bytes'],
  [Object.fromEntries(['a', 'b', 'c'].map((c) => [c.repeat(1000), '1%'])), 'can publish only 3000'],
])('wrong limits stop the start with their reason: %#', async (limits, reason) => {
  const starting = embed({ inMemory: true, limits } as EmbedOptions);
  await expect(starting).rejects.toThrow(StartError);
  await expect(starting).rejects.toThrow(reason);
});

it('warns once of an almost full prefix, and names the largest folder of an almost full store', async () => {
  const variables = { QUORATE_QUOTA: '100KiB' };
  const { db, warnings } = await start({ inMemory: true, variables, limits: { 'a/': '10KiB' } });
  await db.set('a/1', 'x'.repeat(9 * 1024));
  await eventually(() => expect(warnings).toHaveLength(1));
  await db.set('jobs:1', 'x'.repeat(75 * 1024));
  await eventually(() => expect(warnings.join()).toContain('the store'));
  expect(warnings).toEqual([
    expect.stringMatching(
      /^the prefix 'a\/' is almost full: it uses 9 KiB of 10 KiB.*limit set a\/ SIZE/,
    ),
    expect.stringMatching(
      /^the store is almost full.* Its largest folder is 'jobs:', with 75.1 KiB/,
    ),
  ]);
});

it.each([
  ['cache/*', '1MiB', ['not a pattern']],
  ['cache/ ', '1MiB', ['whitespace']],
  ['cache/', 40, ['40MiB']],
  ['cache/', '40%', []],
  ['cache/', 0, []],
])('the option and setLimit limit %j to %j, with the warnings %j', async (prefix, size, words) => {
  const warned = processWarnings();
  const { db, warnings } = await start({ inMemory: true, limits: { [prefix]: `${size}` } });
  const expected = words.map((text): unknown => expect.stringContaining(text));
  expect(warnings).toEqual(expected);
  await db.setLimit(prefix, size);
  expect(warned).toEqual(expected);
  expect((await db.limits()).items).toMatchObject([{ prefix, source: 'operator' }]);
});
