import { expect, type Locator } from '@playwright/test';
import type { Dashboard } from '../dashboard.js';

/** The dialog that renames or duplicates a key, used only by keyboard. */
export class CopyDialog {
  readonly root: Locator;
  readonly name: Locator;

  constructor(private readonly dashboard: Dashboard) {
    this.root = dashboard.page.getByRole('dialog');
    this.name = this.root.getByLabel('New name');
  }

  async open(verb: 'Rename' | 'Duplicate', key: string): Promise<void> {
    await this.dashboard.goTo(`data?key=${key}`);
    await this.expectKey(key);
    await this.dashboard.main
      .getByRole('button', { name: `${verb}…`, disabled: false })
      .press('Enter');
    await expect(this.name).toBeFocused();
  }

  async confirm(name: string): Promise<void> {
    await this.name.fill(name);
    await this.name.press('Enter');
  }

  /** Waits until the dialog is closed, and the page shows a key. */
  async expectKey(key: string): Promise<void> {
    await expect(this.root).toBeHidden();
    await expect(this.dashboard.main.getByLabel(`Delete ${key}`, { exact: true })).toBeVisible();
  }
}
