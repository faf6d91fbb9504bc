import { pages } from '../support/accessibility.js';
import { expect, test } from '../support/test.js';

test('every page fits the width of a phone', async ({ dashboard }) => {
  await dashboard.page.setViewportSize({ width: 320, height: 700 });
  await dashboard.expectHealthy();
  for (const name of pages) {
    await dashboard.goTo(name);
    expect(await dashboard.overflow(), name).toBe(0);
  }
});

test('the name and the menu of a node stay on the screen of a phone', async ({ dashboard }) => {
  const { page } = dashboard;
  await page.setViewportSize({ width: 320, height: 700 });
  await dashboard.goTo('nodes');
  const opener = page.getByRole('button', { name: 'More actions on n1' });
  await expect(opener).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('rowheader', { name: 'n1' })).toBeInViewport({ ratio: 1 });
  await opener.click();
  await expect(page.getByRole('group', { name: 'More actions on n1' })).toBeInViewport({
    ratio: 1,
  });
});
