import { randomBytes } from 'node:crypto';
import { connectNode } from '@quorate/client';
import { LeaseGranted, maxLeaseKeys, maxValueBytes } from '@quorate/contract';
import { Dashboard } from '../support/dashboard.js';
import { CopyDialog } from '../support/pages/copy-dialog.js';
import { expect, test } from '../support/test.js';

test('a duplicated and renamed key keeps 1 MiB of binary data, and its TTL at the confirmation', async ({
  cluster,
  dashboard,
}) => {
  const [db, dialog] = [connectNode(await cluster.urlOf('n1')), new CopyDialog(dashboard)];
  const value = randomBytes(maxValueBytes);
  await db.set('a', value, { ttlMs: 600_000 });
  await dialog.open('Duplicate', 'a');
  await expect(dialog.root).toContainText('keeps the remaining TTL');
  await cluster.request('n1', 'POST', '/touch/a?ttlMs=6000000');
  await dialog.confirm('b');
  await dialog.expectKey('b');
  await dialog.open('Rename', 'b');
  await dialog.confirm('c');
  await dialog.expectKey('c');
  expect(await db.getEntry('b')).toBeNull();
  for (const key of ['a', 'c']) {
    const entry = await db.getEntry(key);
    expect(entry && value.equals(entry.bytes())).toBe(true);
    expect(entry?.ttlMs).toBeGreaterThan(600_000);
  }
});

test('a rename and a duplicate are undone like other writes, and never overwrite a key', async ({
  cluster,
  dashboard,
  page,
}) => {
  const dialog = new CopyDialog(dashboard);
  const values = () => Promise.all(['a', 'b', 'c'].map((key) => cluster.get('n1', key)));
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
  await cluster.set('n1', 'a', 'first');
  await dialog.open('Rename', 'a');
  await dialog.confirm('b');
  await dialog.expectKey('b');
  await dialog.open('Duplicate', 'b');
  await dialog.confirm('c');
  await click('Undo the change of c');
  await expect.poll(values).toEqual([null, 'first', null]);

  await cluster.set('n1', 'a', 'theirs');
  await click('Undo the change of b');
  await expect(page.getByTestId('write').first()).toContainText('“a” exists again');
  await cluster.request('n1', 'DELETE', '/kv/a');
  await cluster.set('n1', 'b', 'second');
  await click('Undo the change of b');
  await click('Rename it back');
  await expect.poll(values).toEqual(['second', null, null]);
  await click('Redo the change of a');
  await expect.poll(values).toEqual([null, 'second', null]);
});

test('a renamed key keeps a full lease, and never outlives it', async ({ cluster, dashboard }) => {
  const dialog = new CopyDialog(dashboard);
  const granted = await cluster.request('n1', 'POST', '/leases?ttlMs=600000');
  const { id: lease } = LeaseGranted.parse(await granted.json());
  const operations = Array.from({ length: maxLeaseKeys }, (_, at) => ({
    type: 'set',
    key: `k${at}`,
    value: '',
    lease,
  }));
  await cluster.request('n1', 'POST', '/batch', { operations });
  await dialog.open('Rename', 'k0');
  await expect(dialog.root).toContainText(`keeps lease ${lease}`);
  await dialog.confirm('a');
  await dialog.expectKey('a');
  await dialog.open('Duplicate', 'a');
  await dialog.confirm('b');
  await expect(dialog.root).toContainText(`The lease ${lease} has ${maxLeaseKeys} keys`);
  await cluster.request('n1', 'DELETE', `/leases/${lease}`);
  await dialog.confirm('b');
  await expect(dialog.root).toContainText(`lease ${lease} has ended`);
  expect(await cluster.get('n1', 'b')).toBeNull();
});

test('a rejected rename names its cause, changes nothing, and can be confirmed again', async ({
  cluster,
  dashboard,
}) => {
  const dialog = new CopyDialog(dashboard);
  const expectRejection = async (name: string, cause: string) => {
    await dialog.confirm(name);
    await expect(dialog.root.getByRole('alert')).toContainText(cause);
    await expect(dialog.name).toHaveValue(name);
  };
  await cluster.set('n1', 'a', 'first');
  await cluster.set('n1', 'taken', 'theirs');
  await dialog.open('Rename', 'a');
  await expectRejection('taken', '“taken” exists already');
  expect(await cluster.get('n1', 'taken')).toBe('theirs');

  await cluster.set('n1', 'a', 'second');
  await expectRejection('b', 'The key changed');
  await expect(dialog.root).toContainText('second');
  await dashboard.page.route(
    '**/txn*',
    (route) => cluster.set('n1', 'a', 'third').then(() => route.continue()),
    { times: 1 },
  );
  await expectRejection('b', 'The key changed');
  await expect(dialog.root).toContainText('third');

  await cluster.request('n1', 'PUT', '/limits?prefix=small/&size=1');
  await expectRejection('small/a', 'The prefix “small/” is full');
  await cluster.request('n1', 'DELETE', '/limits?prefix=small/');
  await dialog.confirm('small/a');
  await dialog.expectKey('small/a');
  expect(await cluster.get('n1', 'small/a')).toBe('third');
});

for (const isCommitted of [false, true]) {
  test(`if the leader is killed ${isCommitted ? 'after' : 'before'} it commits a rename, exactly one name exists, and Retry sends the same request`, async ({
    cluster,
    dashboard,
  }) => {
    const dialog = new CopyDialog(dashboard);
    const [leader, follower] = [await dashboard.leader(), await dashboard.follower()];
    const values = () => Promise.all(['old', 'new'].map((key) => cluster.get(follower, key)));
    const sent: unknown[] = [];
    await dashboard.page.route('**/txn*', async (route) => {
      const attempt = sent.push([
        route.request().headers()['idempotency-key'],
        route.request().postData(),
      ]);
      if (attempt > 2) return route.continue();
      // A retry that is not applied says nothing about the first attempt.
      const json = {
        code: 'no-leader',
        message: 'No leader is known.',
        outcome: 'not-applied',
        retryable: true,
        leader: null,
      };
      if (attempt === 2) return route.fulfill({ status: 503, json });
      if (isCommitted) await route.fetch();
      await cluster.act(leader, 'kill');
      return route.abort();
    });
    await cluster.request(leader, 'PUT', '/kv/old?ttlMs=600000', {});
    await dialog.open('Rename', 'old');
    await dialog.confirm('new');
    await expect(dialog.root).toContainText('may have taken effect');
    await cluster.until(
      'a new leader',
      async () => ![null, leader].includes(await cluster.leader()),
    );
    expect(await values()).toEqual(isCommitted ? [null, '{}'] : ['{}', null]);

    const retry = dialog.root.getByRole('button', { name: 'Retry' });
    await dashboard.leaderAfter(leader);
    await retry.click();
    await expect(dialog.root).toContainText('No leader is known.');
    await retry.click();
    await dialog.expectKey('new');
    expect(await values()).toEqual([null, '{}']);
    expect(sent).toEqual([sent[0], sent[0], sent[0]]);
  });
}

test('the playground renames and duplicates keys', async ({ cluster, page }) => {
  const dashboard = new Dashboard(page, `${cluster.url}/playground/`);
  const dialog = new CopyDialog(dashboard);
  await dashboard.open();
  await dashboard.expectHealthy();
  await dashboard.set('a', 'Lima');
  await dialog.open('Rename', 'a');
  await dialog.confirm('b');
  await dialog.expectKey('b');
  await dialog.open('Duplicate', 'b');
  await dialog.confirm('c');
  await expect(page.getByRole('treeitem')).toHaveText(['b Lima', 'c Lima']);
});

test('a rename that commits while no node reports still shows the new key', async ({
  cluster,
  dashboard,
}) => {
  const dialog = new CopyDialog(dashboard);
  const actOnAll = (action: 'pause' | 'resume') =>
    Promise.all(['n1', 'n2', 'n3'].map((id) => cluster.act(id, action)));
  await dashboard.page.route('**/txn*', async (route) => {
    const response = await route.fetch();
    await actOnAll('pause');
    await expect(dashboard.main).toContainText('No node is responding');
    await route.fulfill({ response });
    await actOnAll('resume');
  });
  await cluster.set('n1', 'old', 'Lima');
  await dialog.open('Rename', 'old');
  await dialog.confirm('new');
  await dialog.expectKey('new');
});
