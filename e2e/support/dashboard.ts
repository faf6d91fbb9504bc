import { expect, type Locator, type Page } from '@playwright/test';

/** Operates the dashboard as a user does: by pages, buttons and texts. */
export class Dashboard {
  constructor(
    readonly page: Page,
    private readonly url: string,
  ) {}

  async open(): Promise<void> {
    await this.page.goto(this.url);
  }

  /** Opens a page by its address and waits until it is shown. */
  async goTo(place: string): Promise<void> {
    await this.page.evaluate((hash) => (window.location.hash = hash), `#/${place}`);
    const main = this.page.locator(`main[data-page="${place.split(/[/?]/)[0] ?? ''}"]`);
    await main.waitFor();
    await expect(main.getByText('Loading the page…')).toHaveCount(0);
  }

  /** Waits until the banner shows this health. */
  async expectHealth(health: string): Promise<void> {
    const mark = this.banner.locator('[data-field="health"]');
    await expect(mark).toHaveAttribute('data-health', health);
  }

  /** Waits until the dashboard reports that all nodes work, and shows `leader` if that is given. */
  async expectHealthy(leader?: string): Promise<void> {
    await this.expectHealth('healthy');
    if (leader !== undefined) await this.expectLeader(leader);
  }

  async expectLeader(id: string): Promise<void> {
    await expect(this.banner.locator('[data-field="leader"]')).toHaveText(id);
  }

  /** Waits until the dashboard shows another leader than `before`, and returns it. */
  async leaderAfter(before: string): Promise<string> {
    const field = this.banner.locator('[data-field="leader"]');
    await expect(field).not.toHaveText(before);
    return this.leader();
  }

  /** Waits until the dashboard shows a leader, and returns it. */
  async leader(): Promise<string> {
    const field = this.banner.locator('[data-field="leader"]');
    await expect(field).toHaveText(/^n\d$/);
    return (await field.textContent()) ?? '';
  }

  /** One of the followers. */
  async follower(): Promise<string> {
    return (await this.leader()) === 'n2' ? 'n3' : 'n2';
  }

  /** The bar at the top of every page. */
  get banner(): Locator {
    return this.page.getByRole('banner');
  }

  get main(): Locator {
    return this.page.getByRole('main');
  }

  /** The column beside the page that shows details of one object. */
  inspector(title: string): Locator {
    return this.page.getByRole('complementary', { name: title, exact: true });
  }

  /** The details of a node on its page. */
  panel(id: string): Locator {
    return this.page.getByRole('article', { name: `Node ${id}`, exact: true });
  }

  async openNode(id: string): Promise<void> {
    await this.goTo(`nodes/${id}`);
    await this.panel(id).waitFor();
  }

  /** Opens the page of a node and clicks an action there, or in its menu. */
  async act(id: string, name: string): Promise<void> {
    await this.openNode(id);
    const button = this.panel(id).locator(`button[aria-label="${name} ${id}"]`);
    await button.waitFor({ state: 'attached' });
    if (await button.isHidden()) {
      await this.page.getByRole('button', { name: `More actions on ${id}` }).click();
    }
    await button.click();
  }

  /** The same for an action that must be confirmed, in place or in a dialog that may ask for the node's name. */
  async actAndConfirm(id: string, name: string): Promise<void> {
    await this.act(id, name);
    const confirm = this.page.getByRole('button', { name: `Confirm ${name.toLowerCase()} ${id}` });
    await confirm.waitFor();
    const word = this.page.getByLabel(`Type ${id} to confirm`);
    if (await word.isVisible()) await word.fill(id);
    await confirm.click();
  }

  /** Opens a recording in place of the live cluster. */
  async openRecording(file: string): Promise<void> {
    await this.page.locator('input[type="file"]').setInputFiles(file);
    await expect(this.page.getByText('This is a recording of cluster')).toBeVisible();
  }

  /** By how many px the page is wider than the window. */
  overflow(): Promise<number> {
    return this.page.evaluate(() => {
      const { scrollWidth, clientWidth } = document.documentElement;
      return scrollWidth - clientWidth;
    });
  }

  /** Runs the first action that the command palette finds for these words. */
  async choose(words: string): Promise<void> {
    await this.page.keyboard.press('ControlOrMeta+k');
    const field = this.page.getByRole('combobox', { name: 'Search all actions' });
    await field.fill(words);
    await field.press('Enter');
  }

  /** The form on the Cluster page, with its latest result. */
  get keyForm(): Locator {
    return this.page.getByRole('form', { name: 'Write a key' });
  }

  /** Chooses the node for `set` and `get`. */
  async askAt(id: string): Promise<void> {
    const options = this.keyForm.getByRole('button', { name: /^Options/ });
    await options.click();
    await this.keyForm.getByRole('combobox', { name: 'Send to' }).selectOption(id);
    await options.click();
  }

  async set(key: string, value: string): Promise<void> {
    await this.keyForm.getByRole('textbox', { name: 'Key' }).fill(key);
    await this.keyForm.getByRole('textbox', { name: 'Value' }).fill(value);
    await this.keyForm.getByRole('button', { name: 'Write', exact: true }).click();
    await expect(this.keyForm.getByTestId('write')).toHaveAttribute('data-state', 'done');
  }

  async get(key: string): Promise<Locator> {
    await this.keyForm.getByRole('textbox', { name: 'Key' }).fill(key);
    await this.keyForm.getByRole('button', { name: 'Read', exact: true }).click();
    return this.keyForm.locator('[data-field="value"]');
  }
}
