import type { Page } from '@playwright/test';
import { button, choose, panel, stop } from '../support/pages/lessons.js';
import { expect, test } from '../support/test.js';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** Like Chrome, replaces each translatable text node with a new element. The translation is the text in capitals. */
function translate(page: Page): Promise<void> {
  return page.evaluate(() => {
    for (const parent of document.querySelectorAll<HTMLElement>('#app *')) {
      for (const node of parent.translate ? [...parent.childNodes] : []) {
        if (!(node instanceof Text) || node.data.trim() === '') continue;
        const textContent = node.data.toUpperCase();
        node.replaceWith(Object.assign(document.createElement('span'), { textContent }));
      }
    }
  });
}

test('a translating browser does not freeze the status', async ({ page, cluster, dashboard }) => {
  await dashboard.expectHealthy();
  const follower = await dashboard.follower();
  await translate(page);
  await cluster.act(follower, 'kill');
  await expect(page.getByTestId('verdict')).toContainText(`At risk: ${follower} is down`);
});

test('each step of a lesson can be translated, and leaves no text behind', async ({
  page,
  cluster,
}) => {
  await page.goto(`${cluster.url}/playground/?lesson=elect-a-leader`);
  let before = 'no question yet';
  for (const step of [0, 1]) {
    await expect(stop(page, step)).not.toContainText(before);
    const text = await stop(page, step).locator('p [translate]').last().innerText();
    await translate(page);
    before = text.toUpperCase();
    await expect(stop(page, step)).toContainText(before);
    await expect(page.getByTestId('ring')).toContainText('Follower');
    await choose(page, step);
  }
  await button(page, 'Lessons').click();
  await expect(panel(page).getByRole('heading', { level: 2 })).toHaveText('Lessons');
});

test("a puzzle's goal and an exercise's task can be translated, but not the code", async ({
  page,
  cluster,
}) => {
  await page.goto(`${cluster.url}/playground/?lesson`);
  await page.locator('a[href*="puzzle="]').first().click();
  await page.getByTestId('count').waitFor();
  await translate(page);
  await expect(page.getByRole('main')).toContainText(/GOAL:.*Moves: 0/s);
  await page.goto(`${cluster.url}/playground/?lab`);
  const exercise = page.getByRole('region', { name: 'Exercise' });
  await expect(exercise).toContainText('function');
  await translate(page);
  await expect(exercise).toContainText(/THE STARTING CODE.*function/s);
});
