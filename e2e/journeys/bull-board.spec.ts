import { BullMQAdapter } from '@bull-board/api/bullMQAdapter';
import { FastifyAdapter as BoardAdapter } from '@bull-board/fastify';
import { BullBoardModule } from '@bull-board/nestjs';
import { BullModule, getQueueToken } from '@nestjs/bullmq';
import { NestFactory } from '@nestjs/core';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import { RaftModule } from '@quorate/nest';
import { QuorateBullModule } from '@quorate/nest/bullmq';
import type { Job, Queue } from 'bullmq';
import { expect, test } from '../support/test.js';

test('Bull Board shows a failed job, and retries it', async ({ page, cluster }) => {
  let isMailServerUp = false;
  const send = (job: Job<{ to: string }>) =>
    isMailServerUp
      ? Promise.resolve(`sent to ${job.data.to}`)
      : Promise.reject(new Error('The mail server is down'));
  const imports = [
    RaftModule.forRoot({ url: await cluster.urlOf('n1') }),
    QuorateBullModule.forRoot(),
    BullModule.registerQueue({ name: 'mail', processors: [send] }),
    BullBoardModule.forRoot({ route: '/queues', adapter: BoardAdapter }),
    BullBoardModule.forFeature({ name: 'mail', adapter: BullMQAdapter }),
  ];
  // eslint-disable-next-line typescript/no-extraneous-class
  const root = { module: class App {}, imports };
  const server = new FastifyAdapter({ forceCloseConnections: true });
  const app = await NestFactory.create(root, server, { logger: ['error'], abortOnError: false });
  try {
    await app.listen(0, '127.0.0.1');
    const job = await app.get<Queue>(getQueueToken('mail')).add('welcome', { to: 'ann' });
    await expect.poll(() => job.getState()).toBe('failed');

    // Bull Board's page may name fonts on the internet.
    await page.route(
      (url) => url.hostname !== '127.0.0.1',
      (route) => route.abort(),
    );
    await page.goto(`${await app.getUrl()}/queues/queue/mail?status=failed`);
    await expect(page.getByText('The mail server is down').first()).toBeVisible();

    isMailServerUp = true;
    await page.getByRole('button', { name: 'Retry all' }).click();
    await page.getByRole('button', { name: 'Confirm' }).click();
    await expect.poll(() => job.getState()).toBe('completed');
    await page.getByRole('link', { name: /^Completed/i }).click();
    await expect(page.getByText('sent to ann')).toBeVisible();
  } finally {
    await app.close();
  }
});
