import { writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { BullModule, getQueueToken } from '@nestjs/bullmq';
import { temporaryFolder, until } from '@quorate/test-kit';
import type { Queue } from 'bullmq';
import { expect, it, onTestFinished } from 'vitest';
import { RaftModule } from '../index.js';
import { start } from '../test/application.js';
import { QuorateBullModule } from './index.js';

it('a processor in a file fails with the remedy if it creates a queue without the backend', async () => {
  const folder = temporaryFolder(onTestFinished);
  const file = join(folder, 'resize.cjs');
  const bullmq = JSON.stringify(createRequire(import.meta.url).resolve('bullmq'));
  const options = JSON.stringify({ connection: { path: join(folder, 'no-redis') } });
  await writeFile(
    file,
    `module.exports = () => void new (require(${bullmq}).Queue)('q', ${options});`,
  );
  const queue = BullModule.registerQueue({ name: 'images', processors: [file] });
  const imports = [RaftModule.forTest(), QuorateBullModule.forRoot(), queue];
  const { app } = await start({ imports });
  const images = app.get<Queue>(getQueueToken('images'));
  await images.add('resize', {});
  await until('the job to end', () => images.getJobCountByTypes('completed', 'failed'));
  expect((await images.getFailed())[0]?.failedReason).toContain('setDefaultBackendFactory');
});
