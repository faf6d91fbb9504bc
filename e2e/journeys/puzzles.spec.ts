import { AxeBuilder } from '@axe-core/playwright';
import { expect, type Page } from '@playwright/test';
import { overlapsOf } from '../support/overlaps.js';
import { pageTest as test } from '../support/page-test.js';
import { StaticServer } from '../support/static-server.js';

let server: StaticServer;

test.beforeAll(async () => {
  server = await StaticServer.start('playground');
});

test.afterAll(() => server.stop());

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });
const panel = (page: Page) => page.getByRole('region', { name: 'Puzzle' });

/** The shortest known solution of the puzzle, with the names of its buttons. */
const figure8 = [
  'n1: Write, n3: Expire its timer, n3>n2, n2>n3, n1>n2, n2>n1',
  'n1: Expire its timer, n1>n2, n2>n1, n1>n2, n2>n1, n1>n2',
  'n1>n3#3, n3: Expire its timer, n3>n2#2, n2>n3, n3>n2#2, n2>n3, n3>n2#2',
].flatMap((line) => line.split(', '));

async function expectAccessible(page: Page): Promise<void> {
  const { violations } = await new AxeBuilder({ page }).setLegacyMode(true).analyze();
  expect.soft(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);
}

/** Tabs forward to a button, and presses it. */
async function press(page: Page, name: string): Promise<void> {
  const target = button(page, name);
  await expect(target).toBeVisible();
  for (let tabs = 0; tabs < 15; tabs++) {
    if (await target.evaluate((one) => one === document.activeElement)) break;
    await page.keyboard.press('Tab');
  }
  await expect(target).toBeFocused();
  await page.keyboard.press('Enter');
}

test('a puzzle is solved by keyboard, and its link replays the moves', async ({ page }) => {
  await page.goto(`${server.url}?lesson=elect-a-leader&step=99`);
  await button(page, 'Puzzle: Pick the leader').press('Enter');
  await press(page, 'n3: Expire its timer');
  await press(page, 'Drop n3 to n1');
  await expect(panel(page)).toContainText('Moves: 2.');
  await expectAccessible(page);
  await press(page, 'Undo');
  await expect(panel(page)).toContainText('Moves: 1.');
  await expect(button(page, 'Undo')).toBeFocused();
  // The address follows each move a moment later.
  await expect(page).toHaveURL(/replay=/);
  const afterUndo = page.url();
  await button(page, 'Deliver n3 to n1').press('Enter');
  await expect(page).not.toHaveURL(afterUndo);
  await expect(page.getByText('n1 votes for n3 in term 2.').last()).toBeVisible();
  const unsolved = page.url();
  await press(page, 'Deliver n1 to n3');
  await expect(panel(page)).toContainText('Solved in 3 moves');
  await expect(page).not.toHaveURL(unsolved);

  const link = page.url();
  await page.goto(link);
  await expect(panel(page)).toContainText('Solved in 3 moves');
  await button(page, 'All puzzles').click();
  await expect(page.getByRole('img', { name: 'finished' })).toHaveCount(1);
  await page.goto(link.slice(0, link.indexOf('replay=') + 60));
  await expect(page.getByRole('alert')).toContainText('incomplete or corrupt');
});

test('a puzzle offers no action of the dashboard that leaves it or changes its cluster', async ({
  page,
}) => {
  await page.goto(`${server.url}?puzzle=make-n3-leader`);
  await expect(button(page, 'n3: Expire its timer')).toBeVisible();
  await page.keyboard.press('Control+k');
  await expect(page.getByRole('option', { name: /Settings/ })).toBeVisible();
  await expect(page.getByRole('option', { name: /Kill|Go to/ })).toHaveCount(0);
});

test('on a phone, a solution plays, and its replay stops where the rule decides', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(`${server.url}?puzzle=lose-a-write-unnoticed`);
  for (const name of ['Hint 1', 'Hint 2', 'Play the solution']) await button(page, name).click();
  await button(page, 'Replay with the rule on').click();
  await expect(panel(page)).toContainText('With it: n2 denies its vote to n3');
  await expect(panel(page)).toContainText('Moves: 5.');
  await expect(page.getByText('Here the rule decides')).toBeInViewport();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  await expectAccessible(page);
});

test('a phone shows the ring and the messages together', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto(`${server.url}?puzzle=figure-8`);
  await button(page, 'n1: Write').click();
  await expect(button(page, 'Deliver n1 to n3')).toBeInViewport({ ratio: 1 });
  await expect(page.getByText('All rules are on').first()).toBeHidden();
  await button(page, 'n1: Crash').click();
  await expect(page.getByRole('list', { name: 'Clients' })).toContainText('may still commit');
  await page.getByRole('link', { name: 'The lesson before' }).focus();
  await expect(page.locator('.card.ring')).toBeInViewport({ ratio: 1 });
});

for (const viewport of [
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
]) {
  test(`no two labels overlap at any move of figure 8, ${viewport.width} px wide`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await page.goto(`${server.url}?puzzle=figure-8`);
    const list = page.getByRole('list', { name: 'Messages' });
    const labels = page.getByTestId('queue');
    for (const [position, move] of figure8.entries()) {
      const [from, to, place = '1'] = move.split(/[>#]/);
      await button(page, to ? `Deliver ${from} to ${to}` : move)
        .nth(Number(place) - 1)
        .click();
      await expect(page.getByTestId('count')).toContainText(`Moves: ${position + 1}.`);
      await expect.poll(() => overlapsOf(labels), `after move ${position + 1}`).toEqual([]);
      if (position === figure8.length - 1) break;
      await expect(labels).toHaveCount(new Set(await list.locator('b').allInnerTexts()).size);
      if (viewport.width > 1000) await expect(list).toBeInViewport({ ratio: 0.99 });
      if (position === 13) await expectAccessible(page);
    }
    await expect(panel(page)).toContainText('Solved in 19 moves');
  });
}

test('the label of a link counts its messages, and opens the newest', async ({ page }) => {
  await page.goto(`${server.url}?puzzle=make-n3-leader`);
  await button(page, 'n3: Expire its timer').click();
  await button(page, 'n3: Expire its timer').click();
  await button(page, 'vote? +1 more, from n3 to n1, term 3').click();
  await page.getByRole('button', { name: 'Deliver', exact: true }).click();
  await expect(page.getByText('n1 votes for n3 in term 3.').last()).toBeVisible();
  await expect(button(page, 'vote? from n3 to n1, term 2')).toHaveCSS('border-style', 'dashed');
});

test('Back and Forward lead through the list, puzzles and lessons, and keep the moves', async ({
  page,
}) => {
  await page.goto(server.url);
  await button(page, 'Lessons').click();
  await page.getByRole('link', { name: 'Pick the leader' }).click();
  await button(page, 'n3: Expire its timer').click();
  await expect(page).toHaveURL(/replay=/);
  await page.goBack();
  await expect(page.getByRole('link', { name: 'Pick the leader' })).toBeVisible();
  await page.goForward();
  await expect(page.getByTestId('count')).toContainText('Moves: 1.');
  await button(page, 'Undo').click();
  await page.goBack();
  await page.getByRole('link', { name: 'Network partition' }).click();
  await expect(page.getByRole('heading', { name: 'Network partition' })).toBeVisible();
  await page.goBack();
  await expect(page.getByRole('link', { name: 'Pick the leader' })).toBeVisible();
  await page.goBack();
  await expect(page.getByRole('region', { name: 'Lessons' })).toBeHidden();
  await expect(button(page, 'Lessons')).toBeVisible();
});

test('the last puzzle draws its rule into the address, and no text gives the rule away', async ({
  page,
}) => {
  const texts = new Set<string>();
  for (const number of ['', '.0', '.1', '.2', '.3']) {
    await page.goto(`${server.url}?puzzle=find-the-rule${number}`);
    for (const name of ['Hint 1', 'Hint 2']) await button(page, name).click();
    await expect(button(page, 'n3: Crash')).toBeVisible();
    await expect(page).toHaveURL(/puzzle=find-the-rule\.\d+/);
    texts.add(await panel(page).innerText());
  }
  expect(texts.size).toBe(1);
});

test('a puzzle that was solved in an earlier release keeps its mark', async ({ page }) => {
  await page.addInitScript(() =>
    localStorage.setItem('quorate.lesson.puzzle.both-commit', 'finished'),
  );
  await page.goto(`${server.url}?lesson`);
  await expect(page.getByRole('link', { name: 'finished' })).toContainText('Two leaders');
});
