import { expect, type Locator, type Page } from '@playwright/test';
import { button } from './lessons.js';

export const editor = (page: Page) => page.getByRole('textbox', { name: /^Code of / });
export const verdict = (page: Page) => page.getByTestId('verdict');
export const board = (page: Page) => page.getByRole('region', { name: 'Failing run' });

/**
 * Replaces the code by keyboard. Playwright's `clear` and `fill` select through the DOM, and on a
 * busy page the editor can put its own selection back before it notices theirs.
 */
export async function replaceCode(field: Locator, code: string): Promise<void> {
  await field.press('ControlOrMeta+a');
  // Chromium would give the new text the colour of the text that it replaces.
  await field.press('Delete');
  await field.page().keyboard.insertText(code);
}

/** Clicks Check, and waits for the end of that check. */
export async function check(page: Page, code?: string): Promise<void> {
  if (code !== undefined) await replaceCode(editor(page), code);
  await verdict(page).evaluateAll((boxes) => boxes[0]?.setAttribute('data-testid', 'outdated'));
  await button(page, 'Check').click();
  await expect(verdict(page)).toBeVisible();
}

/** Opens the hints, and returns the answer that follows them. */
export async function shownAnswer(page: Page): Promise<string> {
  for (const name of ['Hint 1 of 2', 'Hint 2 of 2', 'Show the solution']) {
    await button(page, name).click();
  }
  return page.getByRole('textbox', { name: 'Solution' }).innerText();
}
