import { cpSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder, until } from '@quorate/test-kit';
import { expect, it, onTestFinished, vi } from 'vitest';
import { entryOf, logWrite } from '../../testing/writes.js';
import { logParts } from '../disk-stores.js';
import { FileLog } from '../file-log.js';
import { LogWatch } from './log-watch.js';

/** Each segment holds fewer than eight writes. */
async function watchedLog() {
  const dir = join(temporaryFolder(onTestFinished), 'volume');
  const watch = new LogWatch(join(dir, 'log'));
  const log = new FileLog({ ...logParts(dir, watch.files), segmentBytes: 4096 });
  await log.open('n1');
  onTestFinished(() => log.close());
  let index = 0;
  async function write(count: number) {
    for (let left = count; left > 0; left--) {
      await log.write([logWrite({ entries: [entryOf(++index, 1, 'data')] })]);
    }
    return index;
  }
  await write(1);
  return { dir, first: join(dir, 'log', '00000001.log'), watch, log, write };
}

function replaceByCopy(dir: string): void {
  renameSync(dir, `${dir}.old`);
  cpSync(`${dir}.old`, dir, { recursive: true });
}

const mistakes: Record<string, (given: Awaited<ReturnType<typeof watchedLog>>) => unknown> = {
  'a deleted volume': ({ dir }) => rmSync(dir, { recursive: true }),
  'a deleted identity': ({ dir }) => rmSync(join(dir, 'identity.json')),
  'a volume that was replaced by an identical copy': ({ dir }) => replaceByCopy(dir),
  'a truncated segment': ({ first }) => writeFileSync(first, ''),
  'a segment that was overwritten in place with an older copy': async ({ first, write }) => {
    const copy = readFileSync(first);
    await write(1);
    writeFileSync(first, copy);
  },
  'a replaced volume in which the log has already continued': async ({ dir, write }) => {
    replaceByCopy(dir);
    await write(10);
  },
  'a deleted segment from before the start': async ({ first, log, write }) => {
    await write(10);
    await log.close();
    await log.open('n1');
    rmSync(first);
  },
};

it.each(Object.entries(mistakes))('%s is detected', async (name, mistake) => {
  const given = await watchedLog();
  expect(await given.watch.findLoss()).toBeNull();
  await mistake(given);
  const loss = await given.watch.findLoss();
  expect(loss?.path).toContain(given.dir);
  expect(loss?.isMissing).toBe(name.includes('deleted'));
});

/** Starts the watch, and counts its checks. */
function start(watch: LogWatch) {
  const checks = vi.spyOn(watch, 'findLoss').mock.settledResults;
  const lost = vi.fn<(reason: string) => void>();
  onTestFinished(watch.start(lost));
  return { checks, lost };
}

it('a volume that is missing for a moment is not reported as lost', async () => {
  const { dir, watch } = await watchedLog();
  renameSync(dir, `${dir}.old`);
  const { checks, lost } = start(watch);
  await until('a check misses the volume', () => checks[0]?.type === 'fulfilled');
  renameSync(`${dir}.old`, dir);
  await until('a check finds the volume', () => checks.some(({ value }) => value === null));
  expect(lost).not.toHaveBeenCalled();
});

it('a volume that stays missing is reported, but not within three seconds', async () => {
  const { dir, watch } = await watchedLog();
  const { lost } = start(watch);
  const deletedAt = performance.now();
  rmSync(dir, { recursive: true });
  await until('the report', () => lost.mock.lastCall);
  expect(performance.now() - deletedAt).toBeGreaterThanOrEqual(3000);
});

it('different files are reported by the first check, even if others are missing', async () => {
  const { dir, first, watch, write } = await watchedLog();
  await write(10);
  replaceByCopy(dir);
  rmSync(first);
  const { checks, lost } = start(watch);
  await until('the report', () => lost.mock.lastCall);
  expect(checks).toHaveLength(1);
});

it('a log that adds, compacts and reuses segments is never reported as lost', async () => {
  const { watch, log, write } = await watchedLog();
  const found = new Set<unknown>();
  const done = new AbortController();
  const checking = (async () => {
    while (!done.signal.aborted) found.add(await watch.findLoss());
  })();
  try {
    for (let round = 0; round < 40; round++) await log.compact(await write(10));
  } finally {
    done.abort();
    await checking;
  }
  expect([...found]).toEqual([null]);
});
