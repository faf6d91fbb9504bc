import { connect } from '@quorate/client';
import { queue } from '@quorate/queue';
import { accessibilityViolations } from '../support/accessibility.js';
import { screens } from '../support/pages/cluster.js';
import { expect, test } from '../support/test.js';

test('a user finds why a mail was not sent, and sends it', async ({ cluster, dashboard, page }) => {
  await using db = connect(await cluster.urlOf('n1'));
  const mail = queue<string>(db.withPrefix('shop/'), 'mail');
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
  for (const id of ['a', 'b', 'c', 'd', 'e']) await mail.add(`<i>${id}</i>`, { id, delayMs: 0 });
  await page.reload();
  await expect(dashboard.main).toContainText('1 queue without a worker');
  await page.getByRole('link', { name: 'Jobs in 1 queue' }).click();
  await expect(page.getByRole('row', { name: 'shop/mail' })).toContainText('No worker');
  await page.getByRole('link', { name: '5 waiting' }).click();
  await click('Cancel e');
  await click('Delete job');
  await expect(page.getByText('Cancelled')).toBeVisible();

  let isDown = true;
  const sent: string[] = [];
  const send = ({ id }: { id: string }) => {
    if (isDown) throw new Error('<b>SMTP 550</b>');
    sent.push(id);
  };
  void mail.work(send, { attempts: 1, onError: () => undefined });
  await page.getByRole('link', { name: '4 failed' }).click();
  await expect(page.getByRole('row', { name: '<i>a</i>' })).toContainText('<b>SMTP 550</b>');
  const place = new URL(page.url()).hash.slice(2);
  expect(await accessibilityViolations(dashboard, [place])).toEqual([]);

  isDown = false;
  const nextButton = page.getByRole('button', { name: 'Retry b' });
  const before = await nextButton.boundingBox();
  await click('Retry a');
  await expect(page.getByRole('link', { name: '3 failed' })).toBeVisible();
  expect(await nextButton.boundingBox()).toEqual(before);
  await click('Remove b');
  await click('Delete job');
  await expect(page.getByText('Removed', { exact: true })).toBeVisible();
  await click('Retry all…');
  await click('Retry all');
  await expect(page.getByRole('dialog')).toContainText('2 jobs retried');
  await expect.poll(() => sent.toSorted()).toEqual(['a', 'c', 'd']);
});

test('Jobs warns of paused and late queues, finds a job, and marks old figures', async ({
  cluster,
  dashboard,
  page,
}) => {
  await using db = connect(await cluster.urlOf('n1'));
  await queue(db, 'mail').add('to Ann', { id: 'welcome', delayMs: 0 });
  await db.setJson('bullmq/v1/queues/bull:invoices/meta', { paused: '1' });
  await db.set(`bullmq/v1/queues/bull:thumbs/delayed/${Date.now() - 120_000}-b/1`, '');
  await db.set('bullmq/v1/clients/bull:thumbs/worker/1', '');
  const table = page.getByRole('table', { name: 'Queues' });
  const age = table.getByRole('row', { name: 'thumbs' }).getByRole('cell').last();

  await page.reload();
  await expect.soft(dashboard.main).toContainText(/1 queue paused.*1 queue with a late job/s);
  await dashboard.goTo('data/jobs');
  await expect.soft(table.getByRole('row', { name: 'invoices' })).toContainText('Paused');
  await expect.soft(age).toContainText(/\d min \d+ s, late/);
  await expect.soft(page.getByRole('link', { name: 'Bull Board' })).toBeVisible();

  await page.setViewportSize(screens.phone);
  await expect.soft(table.getByRole('cell', { name: 'Waiting 1' })).toBeVisible();

  await dashboard.goTo('data/jobs?job=welcome%20');
  await expect.soft(page.getByRole('row', { name: 'welcome' })).toContainText(/in mail.*to Ann/s);

  const leader = await dashboard.leader();
  for (const id of ['n1', 'n2', 'n3']) if (id !== leader) await cluster.act(id, 'pause');
  await expect.soft(dashboard.main).toContainText('These are the last known counts');
  await expect.soft(age).toHaveText('unknown');
  for (const id of ['n1', 'n2', 'n3']) if (id !== leader) await cluster.act(id, 'resume');
  await expect(age).toContainText('min');

  await page.getByRole('searchbox', { name: 'Find a job by its id' }).fill('other');
  await page.keyboard.press('Enter');
  await expect(dashboard.main).toContainText('No job of quorate/queue has this id');
});

test('the feed reports a full prefix, and Retry all says how many jobs had room', async ({
  cluster,
  dashboard,
  page,
}) => {
  await using db = connect(await cluster.urlOf('n1'));
  // A retry needs room only if the new ticket is larger than the failure that it replaces.
  for (const [id, error] of Object.entries({ a: 'x'.repeat(200), b: '' })) {
    await db.set(`queues/mail/v1/jobs/${id}`, '1');
    await db.set(`queues/mail/v1/failed/${id}`, JSON.stringify([1, 1, error]));
  }
  await cluster.request('n1', 'PUT', '/limits?prefix=queues/&size=1');
  await dashboard.goTo('data/jobs?queue=mail&jobs=failed');
  await page.getByRole('button', { name: 'Retry all…' }).click();
  await page.getByRole('button', { name: 'Retry all', exact: true }).click();
  await expect
    .soft(page.getByRole('dialog').locator('form'))
    .toHaveText(
      'Stopped. 1 of 2 jobs retried. The prefix “queues/” is full. Free some space, and run this again. OK',
    );
  await page.keyboard.press('Escape');

  await dashboard.goTo('cluster');
  await expect.soft(dashboard.main).toContainText('The prefix “queues/” is full');
  await cluster.request('n1', 'DELETE', '/limits?prefix=queues/');
  await expect(dashboard.main).toContainText('The prefix “queues/” has free space again');
});

test('Retry all continues at another node when the leader dies', async ({
  cluster,
  dashboard,
  page,
}) => {
  await using db = connect(await cluster.urlOf('n1'));
  const mail = queue(db, 'mail');
  await mail.add('\u202e');
  const stop = new AbortController();
  const options = { attempts: 1, signal: stop.signal, onError: () => stop.abort() };
  await mail.work(() => Promise.reject(new Error('550')), options);
  await dashboard.goTo('data/jobs?queue=mail&jobs=failed');
  await expect(page.getByRole('row', { name: '550' })).toContainText(String.raw`"\u202e"`);

  const leader = await dashboard.leader();
  await page.getByRole('button', { name: 'Retry all…' }).click();
  await page.route(
    /\/(batch|txn)/,
    async (route) => {
      await cluster.act(leader, 'kill');
      await route.continue();
    },
    { times: 1 },
  );
  await page.getByRole('button', { name: 'Retry all', exact: true }).click();
  await expect(page.getByRole('dialog')).toContainText('Done. 1 job retried');
  expect(await cluster.status(leader)).toBeNull();
});

test('Data warns before it changes a key of a queue', async ({ cluster, dashboard, page }) => {
  await using db = connect(await cluster.urlOf('n1'));
  await db.set('shop/a/1', '');
  await queue(db.withPrefix('shop/'), 'mail').add(1, { id: 1 });
  const key = 'shop/queues/mail/v1/jobs/1';
  const warning = page.locator('[data-field="queue-warning"]');
  await dashboard.goTo(`data?key=${key}`);
  await expect(warning).toBeVisible();
  await page.getByRole('button', { name: 'Edit' }).click();
  await expect(page.getByTestId('editor').locator(warning)).toBeVisible();

  const warnings = { 'shop/': 1, 'shop/queues/mail/v1/jobs/': 1, 'shop/a/': 0 };
  for (const [prefix, count] of Object.entries(warnings)) {
    await dashboard.goTo(`data?prefix=${prefix}`);
    await page.getByRole('button', { name: `Delete all keys in ${prefix}…` }).click();
    await expect(page.getByRole('dialog')).toContainText('will be deleted');
    await expect(warning).toHaveCount(count);
    await page.keyboard.press('Escape');
  }

  await page.getByRole('button', { name: 'Import…' }).click();
  const buffer = Buffer.from(`{"key":"a","value":""}\n{"key":"${key}","value":"2"}\n`);
  await page.getByLabel('A file').setInputFiles({ name: 'keys', mimeType: 'text/plain', buffer });
  await expect(warning).toBeVisible();
});
