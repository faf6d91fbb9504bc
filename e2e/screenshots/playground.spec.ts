import { fileURLToPath } from 'node:url';
import { expect, test } from '@playwright/test';
import { build } from 'vite';
import { picture } from '../support/picture.js';
import { StaticServer } from '../support/static-server.js';

test('takes the screenshots of a lesson and of a broken rule in the playground', async ({
  page,
}) => {
  const root = fileURLToPath(new URL('../../apps/playground', import.meta.url));
  await build({ root, logLevel: 'warn' });
  const server = await StaticServer.start('playground');
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.goto(`${server.url}?lesson=why-nothing-is-lost&step=3`);
  const lessons = page.getByRole('region', { name: 'Lessons' });
  await lessons.getByRole('button', { name: 'No', exact: true }).click();
  await expect(lessons.getByText('You were right.')).toBeVisible();
  await picture(page, 'playground');
  await page.goto(`${server.url}?lesson=forgets-its-vote&step=2`);
  await expect(page.getByTestId('logs')).toContainText('blue');
  await expect(page.getByText('voted twice')).toBeVisible();
  await picture(page, 'break-raft');
  await server.stop();
});
