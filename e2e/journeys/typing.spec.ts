import type { Locator } from '@playwright/test';
import { expect, test } from '../support/test.js';

for (const [browser, composing] of Object.entries({
  Chrome: { isComposing: true },
  Safari: { keyCode: 229 },
})) {
  test(`the Enter that confirms a composition in ${browser} writes nothing and runs no action`, async ({
    cluster,
    dashboard: { page, keyForm },
  }) => {
    const confirm = (field: Locator) =>
      field.dispatchEvent('keydown', { key: 'Enter', ...composing });
    const value = keyForm.getByRole('textbox', { name: 'Value' });
    await keyForm.getByRole('textbox', { name: 'Key' }).fill('pet');
    await value.fill('猫');
    // Until the page has reached a node, no Enter writes.
    await expect(keyForm.getByRole('button', { name: 'Write', exact: true })).toBeEnabled();
    await confirm(value);
    await value.fill('猫と犬');
    await value.press('Enter');
    await expect.poll(() => cluster.get('n1', 'pet')).toBe('猫と犬');
    const { headers } = await cluster.request('n1', 'GET', '/kv/pet');
    expect(headers.get('quorate-version')).toBe('1');

    await page.keyboard.press('Control+k');
    const palette = page.getByRole('combobox', { name: 'Search all actions' });
    await palette.fill('metrics');
    await confirm(palette);
    expect(await palette.isVisible()).toBe(true);
    await palette.press('Enter');
    await expect(page).toHaveURL(/metrics/);
  });
}

test('a phone neither capitalises nor corrects a key or a value', async ({ dashboard }) => {
  const { main } = dashboard;
  const fields = main.locator('input, textarea');
  const altered = fields.and(main.locator(':not([autocapitalize=off][autocorrect=off])'));
  await expect(dashboard.keyForm).toBeVisible();
  expect(await altered.count()).toBe(0);
  await dashboard.goTo('data');
  await main.getByRole('button', { name: 'New key' }).click();
  await main.getByRole('button', { name: 'Export…' }).click();
  await expect(fields).toHaveCount(4);
  expect(await altered.count()).toBe(0);
});
