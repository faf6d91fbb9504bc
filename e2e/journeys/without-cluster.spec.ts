import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, type Locator, type Page } from '@playwright/test';
import { freePorts, root } from '@quorate/test-kit';
import { Dashboard } from '../support/dashboard.js';
import { ownPrograms, supervisor } from '../support/own-programs.js';
import { pageTest as test } from '../support/page-test.js';
import { electionFile } from '../support/recorded.js';
import { StaticServer } from '../support/static-server.js';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const { newFolder, start } = ownPrograms();
const token = '3f9c'.repeat(12);

/** Presses a button, and checks its effect. */
type Press = (button: Locator, page: Page) => Promise<void>;
type Buttons = Record<string, Press>;

/** The name of a node in the ring continues with its state, after a comma. */
const buttonIn = (scope: Page | Locator, name: string) =>
  scope.getByRole('button', { name: new RegExp(`^${name}(,|$)`) });

/** Presses the buttons in their order. Fails if the screen has another enabled button, so a new button needs a row. */
async function pressEach(scope: Locator, buttons: Buttons): Promise<void> {
  const enabled = async () => {
    const found = (await scope.ariaSnapshot()).matchAll(/button "([^",]+)[^"]*"( \[disabled])?/g);
    return new Set([...found].flatMap(([, name, disabled]) => (disabled ? [] : name)));
  };
  await expect.poll(enabled).toEqual(new Set(Object.keys(buttons)));
  for (const [name, press] of Object.entries(buttons)) {
    await test.step(name, () => press(buttonIn(scope, name).first(), scope.page()));
  }
}

const opensDialog =
  (title: string, content: string): Press =>
  async (button, page) => {
    await button.click();
    const dialog = page.getByRole('dialog', { name: title });
    await expect(dialog).toContainText(content);
    await buttonIn(dialog, 'Close').click();
    await expect(dialog).toBeHidden();
  };

const opensMenu =
  (name: string, content: string | RegExp): Press =>
  async (button, page) => {
    await button.click();
    await expect(page.getByRole('group', { name })).toContainText(content);
    await page.keyboard.press('Escape');
  };

async function chooseFile(button: Locator, file: string): Promise<void> {
  const [chooser] = await Promise.all([button.page().waitForEvent('filechooser'), button.click()]);
  await chooser.setFiles(file);
}

async function expectRecording(page: Page): Promise<void> {
  const banner = page.getByRole('region', { name: 'Recording', exact: true });
  await expect(banner).toContainText('This is a recording');
  await buttonIn(banner, 'Back to the live cluster').click();
  await expect(banner).toBeHidden();
}

const stopsTime: Press = async (button, page) => {
  await button.click();
  await expect(page.getByText('As it was at')).toBeVisible();
  await buttonIn(page, 'Back to live').click();
  await expect(page.getByText('As it was at')).toBeHidden();
};

const topBar: Buttons = {
  'Search all actions': opensDialog('Command palette', 'Open a recording'),
  Settings: opensDialog('Settings', 'Colours'),
  Help: opensDialog('Help', 'Open or close the timeline'),
};

/** The key form appears only once the page knows that the cluster has a store. */
const beforeStore: Buttons = {
  ...topBar,
  Legend: opensDialog('Legend', 'a heartbeat'),
  'Previous event': stopsTime,
  'Pause playback': stopsTime,
  'Next event': stopsTime,
  async Timeline(button, page) {
    await button.click();
    const bar = page.getByRole('region', { name: 'Time' });
    await buttonIn(bar, 'Save a recording').click();
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      buttonIn(page, 'Save').click(),
    ]);
    await chooseFile(buttonIn(bar, 'Open a recording'), await download.path());
    await expectRecording(page);
    await button.click();
    await expect(buttonIn(bar, 'Save a recording')).toBeHidden();
  },
};

const clusterPage: Buttons = { Options: opensMenu('Options', 'Send to'), ...beforeStore };

/** @param menu the text of the node's menu */
const oneNode = (menu: RegExp): Buttons => ({
  async n1(button, page) {
    await page.evaluate(() => (location.hash = '#/cluster'));
    await button.click();
    await expect(page).toHaveURL(/who=n1/);
  },
  'More actions on n1': opensMenu('More actions on n1', menu),
});

/** The page also retries by itself, so its timers stand still while the button is pressed. */
const retries: Press = async (button, page) => {
  await page.clock.pauseAt(Date.now() + 60_000);
  await Promise.all([page.waitForRequest(/api\/supervisor/), button.click()]);
  await page.clock.resume();
};

async function startLocalNode(page: Page) {
  const port = await freePorts(3);
  const ports = [`--port=${port}`, `--http-port=${port + 1}`, `--raft-port=${port + 2}`];
  const server = start([supervisor, '--nodes=1', `--data-dir=${newFolder()}`, ...ports], {});
  await server.printed('Ctrl-C');
  const url = `http://127.0.0.1:${port}`;
  const dashboard = new Dashboard(page, url);
  await dashboard.open();
  await dashboard.expectLeader('n1');
  return { server, url, dashboard };
}

test('each button works on a page that has never reached a cluster', async ({ page }) => {
  const server = await StaticServer.start();
  const dashboard = new Dashboard(page, server.url);
  await page.clock.install();
  await dashboard.open();
  await expect(buttonIn(page, 'Open a recording')).toBeVisible();
  await page.waitForLoadState('networkidle');
  await server.stop();

  await pressEach(page.locator('body'), {
    ...beforeStore,
    async 'Open a recording'(button) {
      await chooseFile(button, import.meta.filename);
      await expect(page.getByRole('alert')).toContainText('This file is not a recording.');
      await buttonIn(page, 'Dismiss').click();
      await expect(page.getByRole('alert')).toBeHidden();
      await chooseFile(button, electionFile);
      await expect(buttonIn(page, 'n3')).toBeVisible();
      await expectRecording(page);
    },
    'Retry now': retries,
  });
});

test('each button works after the connection to the cluster is lost', async ({ page }) => {
  await page.clock.install();
  const { server, dashboard } = await startLocalNode(page);
  await page.waitForLoadState('networkidle');
  await server.stop();
  await dashboard.expectHealth('disconnected');

  await pressEach(page.locator('body'), {
    ...clusterPage,
    ...oneNode(/The supervisor is not responding/),
    'Retry now': retries,
  });
});

test('each button works while no node runs', async ({ page }) => {
  const { url, dashboard } = await startLocalNode(page);
  await fetch(`${url}/api/nodes/n1/kill`, { method: 'POST' });
  await dashboard.expectHealth('quorum-lost');

  await pressEach(page.locator('body'), {
    ...clusterPage,
    ...oneNode(/Wipe/),
    'How to repair': opensDialog('How to repair', 'Start n1 with its data.'),
    async 'Hide suggestions'(button) {
      await button.click();
      await expect(page.getByRole('complementary', { name: 'Suggestion' })).toBeHidden();
    },
    async 'Start n1'(button) {
      await button.click();
      await expect(buttonIn(page, 'n1')).toHaveAccessibleName(/Leader/);
    },
  });
});

test('each button works before the login, and before the cluster is bootstrapped', async ({
  page,
}) => {
  const tokens = join(newFolder(), 'tokens');
  await writeFile(tokens, `operator ${token} admin\n`);
  const port = await freePorts(3);
  await start([join(root, 'apps/cli/bin/quorate.js'), 'node'], {
    RAFT_NODE_ID: 'n1',
    HTTP_SERVER_PORT: String(port),
    RAFT_SERVER_PORT: String(port + 1),
    RAFT_VOLUME_DIR: newFolder(),
    QUORATE_TOKENS_FILE: tokens,
  }).printed('listening:');
  const args = [supervisor, `--connect=127.0.0.1:${port}`, `--port=${port + 2}`];
  await start(args, { QUORATE_TOKEN: token }).printed('The dashboard of');
  const dashboard = new Dashboard(page, `http://127.0.0.1:${port + 2}`);
  await dashboard.open();
  const [body, dialog] = [page.locator('body'), page.getByRole('dialog')];
  const logIn = async () => {
    await dialog.getByLabel('Token', { exact: true }).fill(token);
    await buttonIn(dialog, 'Use this token').click();
    await dashboard.expectHealth('empty');
  };

  await buttonIn(dialog, 'Close').click();
  await pressEach(body, {
    ...beforeStore,
    ...oneNode(/n1 does not report to this page/),
    async 'Enter a token'(button) {
      await button.click();
      await logIn();
    },
  });

  await dashboard.goTo('data');
  const cannotDownload: Press = async (button) => {
    await button.click();
    await buttonIn(dialog, 'Download').click();
    await expect(dialog).toContainText('n1 belongs to no cluster yet');
    await page.keyboard.press('Escape');
  };
  await pressEach(dashboard.main, {
    '0 bytes stored': opensDialog('Storage', 'n1 belongs to no cluster yet'),
    'Export…': cannotDownload,
    'Backup…': cannotDownload,
    async 'Try again'(button) {
      await Promise.all([page.waitForRequest(/\/folders/), button.click()]);
    },
    async 'Read the local copy of n1'(button) {
      await button.click();
      await expect(page).toHaveURL(/level=local/);
    },
  });

  await dashboard.goTo('cluster');
  await pressEach(body, {
    ...clusterPage,
    ...oneNode(/Restart.*Kill/s),
    async 'Role: operator'(button) {
      await button.click();
      await opensDialog('Enter your token', 'instead of the present one')(
        buttonIn(page, 'Use another token'),
        page,
      );
      await button.click();
      await buttonIn(page, 'Forget token').click();
      await expect(dialog).toContainText('The nodes of this cluster need a token.');
      await logIn();
    },
    async 'Bootstrap n1'(button) {
      await button.click();
      await dashboard.expectLeader('n1');
    },
  });
});
