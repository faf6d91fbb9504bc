import { AxeBuilder } from '@axe-core/playwright';
import { expect, type Page, test } from '@playwright/test';
import { button, choose, panel, stop } from '../support/pages/lessons.js';
import { StaticServer } from '../support/static-server.js';

const lessonCount = 18;
const sequels: Record<number, string> = {
  1: 'Replication: three nodes',
  12: 'Commit rule: the other ending',
};
const screens = [
  { width: 390, height: 664 },
  { width: 1024, height: 768 },
  { width: 1440, height: 900 },
  { width: 1920, height: 1080 },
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
  const boxOf = (part: Element) => part.getBoundingClientRect();
  const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];
  const nameOf = (part: HTMLElement) => part.dataset.testid ?? part.innerText;
  const overlap = (a: DOMRect, b: DOMRect) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
  const footer = document.querySelector('footer')?.getBoundingClientRect().top ?? innerHeight;
  const isInSight = ({ left, right, top, bottom }: DOMRect) =>
    left >= 0 && right <= innerWidth && top >= 0 && bottom <= footer;

  const labels = all(
    '[data-node] button, [data-caption], [data-testid=pointer], [data-testid=client]',
  );
  const parts = [...all('[data-testid=ring], [data-testid=logs]'), ...labels];
  // The last stop asks nothing, so its summary may be below the screen.
  const needed = text.querySelector('[data-stop]:has(cite) > p') ?? text;
  return [
    ...(isInSight(boxOf(needed)) ? [] : ['the text is out of sight']),
    ...parts
      .filter((part) => overlap(boxOf(part), boxOf(text)) || !isInSight(boxOf(part)))
      .map((part) => `${nameOf(part)} is covered or out of sight`),
    ...labels.flatMap((one, position) =>
      labels
        .slice(position + 1)
        .filter((other) => overlap(boxOf(one), boxOf(other)))
        .map((other) => `${nameOf(one)} overlaps ${nameOf(other)}`),
    ),
  ];
}

/** Runs in the page. In a term, each node has one vote, and only a node that asks for votes or leads has a tally. */
function tallyFaults(nodes: Element[]): string[] {
  const votesInTerm = new Map<string, number>();
  const faults = [];
  for (const node of nodes) {
    const name = node.querySelector('button')?.ariaLabel ?? '';
    const votes = node.querySelectorAll('.granted').length;
    if (votes > 0 && name.includes('Follower')) faults.push(`${name} has a tally`);
    const term = name.replace(/.*, /, '');
    votesInTerm.set(term, (votesInTerm.get(term) ?? 0) + votes);
  }
  for (const [term, votes] of votesInTerm) {
    if (votes > nodes.length) faults.push(`${votes} votes in ${term}`);
  }
  return faults;
}

async function checkStop(page: Page, name: string): Promise<void> {
  await expect(page.getByTestId('ring')).toBeVisible();
  await expect(page.getByRole('navigation')).toHaveCount(0);
  await expect(page.locator('[data-health]')).toHaveCount(0);
  await expect(page.getByRole('heading', { name: 'Events', exact: true })).toHaveCount(0);
  expect.soft(await page.locator('[data-node]').evaluateAll(tallyFaults), name).toEqual([]);
  for (const screen of screens) {
    await page.setViewportSize(screen);
    await expect
      .poll(() => panel(page).evaluate(layoutFaults), `${name} at ${screen.width}`)
      .toEqual([]);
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
    await choose(page, step);
  }
}

for (let number = 1; number <= lessonCount; number++) {
  test(`lesson ${number} shows text and picture together at each stop on each screen, and gives no tick for first answers`, async ({
    page,
  }) => {
    const name = String(number).padStart(2, '0');
    await page.goto(`${server.url}?lesson`);
    const links = panel(page).getByRole('listitem').getByRole('link');
    await expect(links).toHaveCount(lessonCount);
    await links.nth(number - 1).click();
    await walk(page, name);
    const sequel = sequels[number];
    if (sequel) {
      await button(page, `Next: ${sequel}`).click();
      await walk(page, `${name}b`);
    }
    await button(page, 'Lessons').click();
    await expect(links.filter({ hasText: '✓' })).toHaveCount(0);
    expect(await page.pageErrors()).toEqual([]);
  });
}

test('each run of Break Raft ends on a picture without overlapping labels', async ({ page }) => {
  for (const fault of [
    'forgets-its-vote',
    'leads-on-in-a-later-term',
    'votes-for-any-log',
    'takes-refusals-for-votes',
    'spreads-its-whole-commit',
    'counts-older-terms',
  ]) {
    await page.goto(`${server.url}?lesson=${fault}&step=2`);
    await expect(stop(page, 1)).toBeVisible();
    await checkStop(page, fault);
  }
});

test('a visitor who changes the cluster interrupts the lesson, and can go back to it', async ({
  page,
}) => {
  await page.goto(`${server.url}?lesson=split-vote`);
  await expect(stop(page, 0)).toBeVisible();
  await button(page, 'Let the timer of n2 run out').press('Enter');
  await expect(panel(page)).toContainText('The cluster is yours now');
  await expect(page.getByTestId('pointer')).toHaveCount(0);
  await button(page, 'Back to the lesson').click();
  await choose(page, 0, 'n2');
  await expect(stop(page, 1)).toContainText('Which node wins term 3? Neither. You said: n2.');
});

test('a lesson continues after a reload, but not on a new cluster', async ({ page }) => {
  await page.goto(`${server.url}?lesson=commit-a-write`);
  await expect(stop(page, 0)).toBeVisible();
  await button(page, 'Run').click();
  await expect(stop(page, 1)).toBeVisible();
  await page.reload();
  await expect(stop(page, 1)).toBeVisible();
  await button(page, 'Link and new cluster').click();
  await button(page, 'New cluster').click();
  await expect(panel(page)).toBeHidden();
  await button(page, 'Lessons').click();
  await panel(page).getByRole('link', { name: '4 Log replication', exact: true }).click();
  await expect(stop(page, 0)).toBeVisible();
});

test('a click on a message shows its fields, and only Drop interrupts the lesson', async ({
  page,
}) => {
  await page.goto(`${server.url}?lesson=the-consistency-check&step=2`);
  await expect(stop(page, 1)).toBeVisible();
  await page.getByTestId('message-highlight').click({ force: true });
  const fields = page.getByRole('dialog', { name: 'AppendEntries n1 → n7' });
  await expect(fields).toContainText(/prevLogIndex\s*10.*prevLogTerm\s*6/);
  await expectAccessible(page);
  await page.keyboard.press('Escape');
  await expect(fields).toBeHidden();
  await expect(stop(page, 1)).toBeVisible();
  await page.getByTestId('message-highlight').click({ force: true });
  await button(page, 'Drop').click();
  await expect(panel(page)).toContainText('The cluster is yours now');
});

test('the first lesson draws the client, and the value of each node', async ({ page }) => {
  await page.goto(`${server.url}?lesson=three-nodes&step=2`);
  await expect(page.getByTestId('client')).toHaveText('Client write “red” done');
  await expect(page.locator('[data-caption]')).toHaveText(['red', 'red', 'red']);
  await expect(page.getByTestId('logs')).toHaveCount(0);
  await page.goto(`${server.url}?lesson=repeated-write`);
  await expect(page.getByTestId('logs').getByText('add 1')).toHaveCount(3);
});

test('the legend does not deny that an entry is committed, where only the leader knows it', async ({
  page,
}) => {
  await page.goto(`${server.url}?lesson=commit-a-write`);
  await expect(page.getByTestId('logs')).toContainText('not known to be committed');
});

test('a node that crashes before the first stop is shown with its last entry', async ({ page }) => {
  await page.goto(`${server.url}?lesson=figure-8-other-ending`);
  await expect(stop(page, 0)).toBeVisible();
  await expect(page.getByTestId('logs').getByText('term 3', { exact: true })).toHaveCount(1);
});

test('a link with lessons=open and an unknown lesson lead to the list', async ({ page }) => {
  await page.goto(`${server.url}#/overview?lessons=open`);
  await expect(panel(page).getByRole('listitem')).toHaveCount(lessonCount);
  await page.goto(`${server.url}?lesson=nope&step=x`);
  await expect(panel(page).getByRole('alert')).toHaveText('There is no lesson “nope”.');
  await expectAccessible(page);
});

test('a visitor who tries again and answers right earns the tick', async ({ page }) => {
  await page.goto(`${server.url}?lesson=split-vote`);
  await choose(page, 0, 'n2');
  await choose(page, 1, 'n3');
  await expect(stop(page, 2)).toContainText('Correct: 1 of 2');
  await button(page, 'Try again').click();
  await choose(page, 0, 'Neither');
  await expect(stop(page, 1)).toContainText('Which node wins term 3? Neither. You were right.');
  await choose(page, 1, 'n3');
  await expect(stop(page, 2)).toContainText('Correct: 2 of 2');
  await button(page, 'Lessons').click();
  await expect(panel(page).getByRole('link', { name: /finished/ })).toHaveText([/Split vote/]);
});

test('the course ends with the rules of figure 2, and a rule leads to its lesson', async ({
  page,
}) => {
  await page.goto(`${server.url}?lesson=fencing-token&step=4`);
  await button(page, 'Next: Figure 2: all the rules').click();
  const rule = panel(page).locator('p', { hasText: 'only to one of its own term' });
  await expect(rule).toBeVisible();
  await expectAccessible(page);
  await rule.getByRole('link', { name: 'Lesson 12' }).click();
  await expect(stop(page, 0)).toContainText('This is figure 8');
});

test.describe('in a dark lecture hall', () => {
  test.use({ viewport: { width: 1920, height: 1080 }, colorScheme: 'dark' });

  test('text and nodes are large, and a click hits a message where it is drawn', async ({
    page,
  }) => {
    await page.goto(`${server.url}?lesson=the-consistency-check&step=2`);
    await expect(stop(page, 1)).toHaveCSS('font-size', /^2\d/);
    await page.getByTestId('message-highlight').click({ force: true });
    await expect(page.getByRole('dialog', { name: 'AppendEntries n1 → n7' })).toBeVisible();
    await page.keyboard.press('Escape');
    await button(page, 'Close the lessons').click();
    await expect(page.locator('html')).toHaveCSS('font-size', '16px');
  });

  test('the keys of a presenter move through the steps and the lessons', async ({ page }) => {
    await page.goto(`${server.url}?lesson=commit-a-write&step=3`);
    await expect(stop(page, 2)).toBeVisible();
    await page.keyboard.press('ArrowLeft');
    await expect(stop(page, 1)).toBeVisible();
    await page.keyboard.press('PageDown');
    await expect(stop(page, 2)).toContainText('Does the write succeed without n3? Yes.');
    await page.keyboard.press('ArrowRight');
    await expect(stop(page, 3)).toContainText('Correct: 0 of 2');
    await page.keyboard.press('ArrowRight');
    await expect(stop(page, 0)).toContainText('Both followers have just crashed');
    await page.keyboard.press('PageUp');
    await expect(stop(page, 3)).toContainText('Who sends “red” to n3 again?');
  });

  test('a node shows the variables of the paper, by mouse and by keyboard', async ({ page }) => {
    await page.goto(`${server.url}?lesson=commit-a-write&step=3`);
    await expect(stop(page, 2)).toBeVisible();
    const variables = page.getByRole('region', { name: /^Variables of/ });
    await page.locator('[data-node=n1] button').click();
    await expect(variables).toContainText(/currentTerm\s*2.*votedFor\s*n1.*commitIndex\s*3/);
    await expect(variables).toContainText(/n2\s*n3\s*nextIndex\s*4\s*4\s*matchIndex\s*3\s*2/);
    await expectAccessible(page);
    await page.locator('[data-node=n3] button').press('Enter');
    await expect(variables).toContainText(/commitIndex\s*2/);
    await expect(variables).not.toContainText('nextIndex');
    await page.keyboard.press('Escape');
    await expect(variables).toBeHidden();
    await expect(stop(page, 2)).toBeVisible();
  });
});
