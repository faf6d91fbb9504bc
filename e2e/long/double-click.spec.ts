import { setTimeout as sleep } from 'node:timers/promises';
import type { Locator, Page } from '@playwright/test';
import { Dashboard } from '../support/dashboard.js';
import { ClusterPage } from '../support/pages/cluster.js';
import { expect, ownClusterTest, test } from '../support/test.js';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** Counts the clicks that reach the page's handlers. The state alone would hide a second action on a busy machine. */
async function clicksDuring(page: Page, act: () => Promise<void>): Promise<number> {
  const seen = await page.evaluateHandle(() => {
    const counter = { clicks: 0 };
    document.addEventListener('click', () => counter.clicks++, true);
    return counter;
  });
  await act();
  return seen.evaluate(({ clicks }) => clicks);
}

/** The second click hits whatever is under the pointer by then. */
function doubleClick(button: Locator, gapMs: number): Promise<number> {
  const page = button.page();
  return clicksDuring(page, async () => {
    await button.click({ position: { x: 15, y: 10 } });
    await sleep(gapMs);
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
  });
}

async function open(page: Page, url: string): Promise<Dashboard> {
  const dashboard = new Dashboard(page, url);
  await dashboard.open();
  await dashboard.expectHealthy();
  return dashboard;
}

for (const [name, path, gapMs] of [
  ['dashboard', '/', 80],
  ['dashboard', '/', 250],
  ['playground', '/playground/', 80],
  ['playground', '/playground/', 250],
] as const) {
  const isReal = name === 'dashboard';
  // The shared cluster must keep its members.
  const nodeTest = isReal ? ownClusterTest : test;

  nodeTest(
    `in the ${name}, two clicks ${gapMs} ms apart run each action of a node once`,
    async ({ page, cluster }) => {
      test.slow();
      const dashboard = await open(page, cluster.url + path);
      const view = new ClusterPage(page);
      const [leader, id] = [await dashboard.leader(), await dashboard.follower()];
      const panel = page.getByRole('group', { name: 'Selected node' });
      const dialog = page.getByTestId('confirmation');

      async function reveal(action: string): Promise<Locator> {
        const button = panel.locator(`button[aria-label="${action}"]`);
        await expect(button).toBeEnabled();
        if (await button.isHidden()) await panel.getByRole('button', { name: /^More/ }).click();
        return button;
      }

      const run = (action: string, state: RegExp | null, { asks = false } = {}) =>
        test.step(action, async () => {
          const clicks = await doubleClick(await reveal(action), gapMs);
          const armed = panel.locator('.armed');
          if (!asks || !isReal) expect(clicks).toBe(1);
          else if (await armed.isVisible()) expect(await doubleClick(armed, gapMs)).toBe(1);
          // On a busy machine, the second click can come late enough to confirm an armed button.
          else if (clicks === 1) {
            const confirm = dialog.getByRole('button').last();
            await confirm.waitFor();
            for (const word of await dialog.getByRole('textbox').all()) await word.fill(id);
            expect(await doubleClick(confirm, gapMs)).toBe(1);
          }
          await expect(panel.locator('[aria-disabled="true"]')).toHaveCount(0);
          if (state) await expect(view.node(id)).toHaveAccessibleName(state);
          else await expect(view.node(id)).toBeHidden();
        });
      const asks = true;

      await view.node(id).click();
      await run(`Kill ${id}`, /Down/);
      await run(`Start ${id}`, /Follower/);
      await run(`Pause ${id}`, /Paused/);
      await run(`Resume ${id}`, /Follower/);
      await run(`Restart ${id}`, /Follower/);
      await run(`Take a snapshot on ${id}`, /Follower/);
      await dashboard.expectHealthy();
      await run(`Force an election at ${id}`, /Leader/, { asks });
      await dashboard.expectHealthy(id);
      await view.node(leader).click();
      await run(`Transfer leadership to ${leader}`, /Follower/);
      await dashboard.expectHealthy(leader);
      await view.node(id).click();
      await run(`Isolate ${id}`, /candidate/i, { asks });
      expect(await doubleClick(view.button('Heal all'), gapMs)).toBe(1);
      await dashboard.expectHealthy();
      await run(`Demote ${id}`, /Learner/, { asks });
      await run(`Promote ${id}`, /Follower/, { asks });
      await dashboard.expectHealthy();
      if (!isReal) {
        await run(`Run the clock of ${id} 20% fast`, /Follower/);
        await run(`Run the clock of ${id} 20% slow`, /Follower/);
        await run(`Set the clock of ${id} ahead by one hour`, /Follower/);
        await run(`Correct the clock of ${id}`, /Follower/);
        await run(`Cut the power of ${id} in its next write`, /Follower|Down/);
        await dashboard.set('power', 'off');
        await run(`Start ${id}`, /Follower/);
        await run(`Cut the power of ${id}`, /Down/);
        await run(`Lose the disk of ${id}`, /Follower/);
        // The cluster looks healthy until the leader notices the new volume, and its repair would conflict with a removal.
        const newestFirst = page.getByRole('list', { name: 'Events' });
        await expect(newestFirst).toContainText(/became a voter.*readmitting/s);
        await dashboard.expectHealthy();
      }
      await run(`Remove ${id}`, /Removed/, { asks });
      await run(`Stop ${id}`, /Removed/);
      await run(`Wipe ${id}`, /Removed|Down/, { asks });
      await run(`Start ${id}`, /Not joined/);
      await run(`Join ${id}`, /Follower/);
      await dashboard.expectHealthy();
      await run(`Remove ${id}`, /Removed/, { asks });
      await run(`Kill ${id}`, /Removed/);
      await run(`Delete node ${id}`, null, { asks });
    },
  );

  test(`in the ${name}, two clicks ${gapMs} ms apart run each action of the form once`, async ({
    page,
    cluster,
  }) => {
    const { keyForm } = await open(page, cluster.url + path);
    await keyForm.getByRole('textbox', { name: 'Key' }).fill('x');
    await keyForm.getByRole('textbox', { name: 'Value' }).fill('blue');
    for (const [action, result] of [
      ['Write', /Write x\s+Committed/],
      ['Delete', /Delete x\s+Committed/],
      ['Undo', /Undo: Write x\s+Committed/],
      ['Read', /blue\s*Committed/],
    ] as const) {
      expect(await doubleClick(keyForm.getByRole('button', { name: action }), gapMs)).toBe(1);
      await expect(keyForm).toContainText(result);
    }
  });
}

test('a double click or a held key stops time once, and steps twice', async ({ page, cluster }) => {
  await open(page, `${cluster.url}/playground/`);
  const view = new ClusterPage(page);
  const hold = (name: string) =>
    clicksDuring(page, async () => {
      await view.button(name).focus();
      for (const move of ['down', 'down', 'up'] as const) await page.keyboard[move]('Enter');
    });
  expect(await doubleClick(view.button('Stop time'), 80)).toBe(1);
  expect(await doubleClick(view.button('Step'), 80)).toBe(2);
  expect(await hold('Step')).toBe(2);
  expect(await hold('Run')).toBe(1);
});
