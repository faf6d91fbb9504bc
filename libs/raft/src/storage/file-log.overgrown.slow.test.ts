import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@quorate/test-kit';
import { expect, onTestFinished, test } from 'vitest';
import { logWrite } from '../testing/writes.js';
import { fileLog } from './disk-stores.js';

test('the first compaction after a start frees the disk space of an overgrown log', async () => {
  const dir = temporaryFolder(onTestFinished);
  const log = fileLog({ dir });
  onTestFinished(() => log.close());
  await log.open('n1');
  const data = Buffer.alloc(2 ** 20);
  for (let index = 1; index <= 120; index++) {
    await log.write([logWrite({ entries: [{ index, term: 1, type: 'command', data }] })]);
  }
  await log.close();

  await log.open('n1');
  await log.compact(120);
  expect(readdirSync(join(dir, 'log')).filter((name) => name.endsWith('.free'))).toHaveLength(4);
});
