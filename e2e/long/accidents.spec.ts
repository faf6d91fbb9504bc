import { expect, test } from '../support/test.js';

test('on the Cluster page, Enter reads a key, and a write can be undone', async ({
  cluster,
  dashboard,
  page,
}) => {
  await dashboard.expectHealthy();
  await dashboard.set('colour', 'blue');
  await page.getByRole('textbox', { name: 'Key', exact: true }).press('Enter');
  await expect(dashboard.keyForm.locator('[data-field="value"]')).toHaveText('blue');

  await dashboard.set('colour', '');
  expect(await cluster.get('n1', 'colour')).toBe('');
  await dashboard.keyForm.getByRole('button', { name: 'Undo' }).click();
  await expect.poll(() => cluster.get('n1', 'colour')).toBe('blue');
});

test('the editor keeps line ends and drafts, and warns when JSON becomes invalid', async ({
  cluster,
  dashboard,
  page,
}) => {
  await cluster.set('n1', 'limits', '[\r\n1\r\n]');
  await dashboard.expectHealthy();
  const open = async () => {
    await dashboard.goTo('data');
    await page.getByRole('treeitem', { name: 'limits' }).click();
  };
  await open();
  await page.getByRole('button', { name: 'Edit', exact: true }).click();
  const editor = page.getByTestId('editor');
  await editor.getByRole('textbox').fill('[\n1,\n2');
  await dashboard.goTo('cluster');
  await open();
  await expect(editor).toContainText('The value was JSON, and this text is not');
  await editor.getByRole('button', { name: 'Save anyway' }).click();
  await expect(editor).toBeHidden();
  expect(await cluster.get('n1', 'limits')).toBe('[\r\n1,\r\n2');

  await page.getByRole('button', { name: 'New key', exact: true }).click();
  await editor.getByRole('textbox', { name: 'Key', exact: true }).pressSequentially('other\n');
  await expect(editor.getByRole('textbox', { name: 'Value' })).toBeFocused();
});
