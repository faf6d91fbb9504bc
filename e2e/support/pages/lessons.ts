import { expect, type Page } from '@playwright/test';

export const panel = (page: Page) => page.getByRole('region', { name: /^(Lessons|Lektionen)$/ });

/** The text of a step, from 0, while time is stopped at its goal. */
export const stop = (page: Page, step: number) => panel(page).locator(`[data-stop="${step}"]`);

export const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Leaves a stop by its first button, and skips to the next stop. */
export async function takeFirstChoice(page: Page, step: number): Promise<void> {
  await stop(page, step).getByRole('button').first().click();
  await expect(stop(page, step)).toBeHidden();
  // A short step may be over already.
  await button(page, 'Skip to the result').evaluateAll((found: HTMLElement[]) => found[0]?.click());
}
