import { ClusterPage } from '../support/pages/cluster.js';
import { expect, test } from '../support/test.js';

test('the keyboard opens a message of the paused ring', async ({ dashboard }) => {
  const { page } = dashboard;
  await dashboard.expectHealthy();
  const leader = await dashboard.leader();
  const heartbeat = new ClusterPage(page).message(/^Heartbeat/).first();
  await page.getByRole('button', { name: 'Pause playback' }).click();
  await heartbeat.press('Enter');
  const card = page.getByRole('dialog', { name: new RegExp(`^Heartbeat.* ${leader} →`) });
  await expect(card).toContainText('leaderCommit');
  await page.keyboard.press('Escape');
  await expect(card).toHaveCount(0);
  await expect(heartbeat).toBeFocused();
});

test('the ring can be paused, stepped back and played slowly', async ({ dashboard }) => {
  const { page } = dashboard;
  await dashboard.expectHealthy();
  const ring = dashboard.main.getByRole('group', { name: 'Nodes and the messages between' });
  await expect(ring.getByRole('button', { name: /^n\d, Leader, term \d+$/ })).toHaveCount(1);
  await expect(ring.getByRole('button', { name: /^n\d, Follower, term \d+$/ })).toHaveCount(2);

  const time = page.getByRole('region', { name: 'Time' });
  const now = () => Number(new URLSearchParams(page.url().split('?')[1]).get('t'));
  await time.getByRole('button', { name: 'Pause playback' }).click();
  await expect.poll(now).toBeGreaterThan(0);
  const paused = now();
  await time.getByRole('button', { name: 'Previous event' }).click();
  await expect.poll(now).toBeLessThan(paused);
  const stepped = now();

  await time.getByRole('combobox', { name: 'Speed' }).selectOption('1/10×');
  const startedAt = Date.now();
  await time.getByRole('button', { name: 'Play' }).click();
  await expect.poll(now).toBeGreaterThan(stepped);
  await time.getByRole('button', { name: 'Pause playback' }).click();
  expect(now() - stepped).toBeLessThanOrEqual((Date.now() - startedAt) / 10);

  await time.getByRole('button', { name: 'Back to live' }).click();
  await expect.poll(now).toBe(0);
});
