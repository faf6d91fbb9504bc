import { AxeBuilder } from '@axe-core/playwright';
import { expect, type Page, test } from '@playwright/test';
import { button, panel, stop, takeFirstChoice } from '../support/pages/lessons.js';
import { StaticServer } from '../support/static-server.js';

const lessonCount = 16;
const screens = [
  { width: 390, height: 844 },
  { width: 1024, height: 768 },
  { width: 1440, height: 900 },
];
/** A folder for a screenshot of each stop on each screen. */
const shots = process.env.LESSON_SHOTS;

let server: StaticServer;

test.beforeAll(async () => {
  server = await StaticServer.start('playground');
});

test.afterAll(() => server.stop());

async function expectAccessible(page: Page): Promise<void> {
  const { violations } = await new AxeBuilder({ page }).setLegacyMode(true).analyze();
  expect.soft(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);
}

/** Runs in the page. */
async function layoutFaults(text: Element): Promise<string[]> {
  // The ring takes its new size in the frame after a resize.
  await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  scrollTo(0, 0);
  const over = text.getBoundingClientRect();
  const footer = document.querySelector('footer')?.getBoundingClientRect().top ?? innerHeight;
  const parts = ['ring', 'logs', 'pointer'].flatMap((id) => [
    ...document.querySelectorAll<HTMLElement>(`[data-testid=${id}]`),
  ]);
  return parts.flatMap((part) => {
    const { left, right, top, bottom } = part.getBoundingClientRect();
    const isCovered =
      left < over.right && over.left < right && top < over.bottom && over.top < bottom;
    const isInSight = left >= 0 && right <= innerWidth && top >= 0 && bottom <= footer;
    return isCovered || !isInSight ? `${part.dataset.testid} is covered or out of sight` : [];
  });
}

async function checkStop(page: Page, name: string): Promise<void> {
  for (const id of ['ring', 'logs']) await expect(page.getByTestId(id)).toBeVisible();
  for (const screen of screens) {
    await page.setViewportSize(screen);
    expect.soft(await panel(page).evaluate(layoutFaults), `${name} at ${screen.width}`).toEqual([]);
    if (shots) {
      await page.screenshot({
        path: `${shots}/${screen.width}-${name}.png`,
        animations: 'disabled',
      });
    }
  }
}

/** Takes the first choice at each stop, up to the last stop. */
async function walk(page: Page, name: string): Promise<void> {
  for (let step = 0; ; step++) {
    await expect(stop(page, step)).toBeVisible();
    await checkStop(page, `${name}-${step + 1}`);
    if (await panel(page).locator('cite').isVisible()) return expectAccessible(page);
    await takeFirstChoice(page, step);
  }
}

for (let number = 1; number <= lessonCount; number++) {
  test(`lesson ${number} shows ring and logs at each stop on each screen, and is then marked as finished`, async ({
    page,
  }) => {
    const name = String(number).padStart(2, '0');
    await page.goto(`${server.url}?lesson`);
    const links = panel(page).getByRole('listitem').getByRole('link');
    await expect(links).toHaveCount(lessonCount);
    await links.nth(number - 1).click();
    await walk(page, name);
    if (number === 8) {
      await button(page, 'Next: Figure 8: the other ending').click();
      await walk(page, `${name}e`);
    }
    await button(page, 'Lessons').click();
    await expect(links.filter({ hasText: '✓' })).toHaveText([new RegExp(`^${number} `)]);
    expect(await page.pageErrors()).toEqual([]);
  });
}

test('a visitor who changes the cluster interrupts the lesson, and can go back to it', async ({
  page,
}) => {
  await page.goto(`${server.url}?lesson=why-nothing-is-lost&step=3`);
  await expect(stop(page, 2)).toBeVisible();
  await page.getByRole('button', { name: /^Messages/ }).click();
  await button(page, 'Let the timer of n2 run out').click();
  await expect(panel(page)).toContainText('The cluster is yours now');
  await expect(page.getByTestId('pointer')).toHaveCount(0);
  await button(page, 'Back to the lesson').click();
  await button(page, 'Yes').click();
  await expect(stop(page, 3)).toContainText('Not quite. The answer: No. n2 refuses');
});

test('a lesson continues after a look at other pages and after a reload, but not on a new cluster', async ({
  page,
}) => {
  await page.goto(`${server.url}?lesson=commit-a-write`);
  await expect(stop(page, 0)).toBeVisible();
  await button(page, 'Run').click();
  await expect(stop(page, 1)).toBeVisible();
  for (const name of ['Nodes', 'Data', 'Timeline', 'Metrics']) {
    await page.getByRole('navigation').getByRole('link', { name }).click();
    await expect(page.getByRole('heading', { level: 1, name })).toBeAttached();
  }
  await page.getByRole('navigation').getByRole('link', { name: 'Cluster' }).click();
  await expect(stop(page, 1)).toBeVisible();
  await page.reload();
  await expect(stop(page, 1)).toBeVisible();
  await button(page, 'Link and new cluster').click();
  await button(page, 'New cluster').click();
  await expect(panel(page)).toBeHidden();
  await button(page, 'Lessons').click();
  await panel(page).getByRole('link', { name: '2 Commit a write', exact: true }).click();
  await expect(stop(page, 0)).toBeVisible();
});

test('a node that crashes before the first stop is shown with its last entry', async ({ page }) => {
  await page.goto(`${server.url}?lesson=figure-8-other-ending`);
  await expect(stop(page, 0)).toBeVisible();
  await expect(page.getByTestId('logs').getByText('term 3', { exact: true })).toHaveCount(1);
});

test('the former address and an unknown lesson lead to the list', async ({ page }) => {
  await page.goto(`${server.url}#/overview?lessons=open`);
  await expect(panel(page).getByRole('link')).toHaveCount(lessonCount);
  await page.goto(`${server.url}?lesson=nope&step=x`);
  await expect(panel(page).getByRole('alert')).toHaveText('There is no lesson “nope”.');
  await checkStop(page, 'list');
  await expectAccessible(page);
});

test.describe('in a dark, German browser', () => {
  test.use({ locale: 'de-DE', colorScheme: 'dark' });

  test('a lesson and its pointers are German', async ({ page }) => {
    await page.goto(`${server.url}?lesson=why-nothing-is-lost&step=3`);
    await button(page, 'Nein').click();
    await expect(stop(page, 3)).toContainText('Das war richtig.');
    await expect(page.getByTestId('ring')).toContainText('mein Log ist neuer');
    await checkStop(page, 'german');
    await expectAccessible(page);
  });
});
