import { expect, type Page } from '@playwright/test';

export const panel = (page: Page) => page.getByRole('region', { name: 'Lessons', exact: true });

/** The text of a step, from 0, while time is stopped at its goal. */
export const stop = (page: Page, step: number) => panel(page).locator(`[data-stop="${step}"]`);

export const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Leaves a stop by the button with this name, or else by its first, and skips to the next stop. */
export async function choose(page: Page, step: number, name = ''): Promise<void> {
  await stop(page, step).getByRole('button', { name }).first().click();
  await expect(stop(page, step)).toBeHidden();
  // A short step may be over already.
  await button(page, 'Skip to the result').evaluateAll((found: HTMLElement[]) => found[0]?.click());
}
