import { expect, test } from '@playwright/test';
import { button, choose, panel, stop } from '../support/pages/lessons.js';
import { StaticServer } from '../support/static-server.js';

let server: StaticServer;

test.beforeAll(async () => {
  server = await StaticServer.start('playground');
});

test.afterAll(() => server.stop());

test('the lesson on elections stops at the deciding vote, corrects a wrong prediction beside its question, and gives no tick for it', async ({
  page,
}) => {
  await page.goto(`${server.url}?lesson=elect-a-leader`);
  for (const step of [0, 1, 2, 3]) await choose(page, step);
  await expect(stop(page, 4)).toContainText('with its own? Three. You said: Two.');
  await expect(page.getByTestId('pointer')).toHaveText('3 votes were enough');
  await choose(page, 4);
  await expect(stop(page, 5)).toContainText('a term never has two leaders');
  await button(page, 'Lessons').click();
  await expect(
    panel(page).getByRole('link', { name: '2 Leader election', exact: true }),
  ).toBeVisible();
});

test('the list groups the lessons under headings, and its button starts the first unfinished one', async ({
  page,
}) => {
  await page.goto(`${server.url}?lesson`);
  await expect(panel(page).getByRole('heading', { level: 3 })).toHaveCount(4);
  await expect(button(page, 'Start lesson 1')).toBeVisible();
  for (const part of ['one-node', 'three-nodes']) {
    await page.evaluate((id) => localStorage.setItem(`quorate.lesson.${id}`, 'finished'), part);
  }
  await page.reload();
  await button(page, 'Start lesson 2').click();
  await expect(page.getByRole('heading', { name: '2. Leader election' })).toBeVisible();
});
