import type { Dashboard } from '../support/dashboard.js';
import { expect, test } from '../support/test.js';
import { Writer } from '../support/writer.js';

/** The first answer in the panel. */
const answer = (dashboard: Dashboard) =>
  dashboard.inspector('Why').getByTestId('answers').locator('> li').first();

test('the explanation for a missing leader has a button that starts a stopped voter', async ({
  cluster,
  dashboard,
}) => {
  await dashboard.expectHealthy();
  const leader = await dashboard.leader();
  const follower = await dashboard.follower();
  for (const id of [follower, leader]) await cluster.act(id, 'kill');
  await dashboard.expectHealth('quorum-lost');

  await dashboard.banner.getByRole('link', { name: /why\?$/ }).click();
  const why = dashboard.inspector('Why');
  await expect(why.getByRole('heading', { name: 'Why is there no leader?' })).toBeVisible();
  await expect(why).toContainText('Quorum lost: 1 of 3 voters available, 2 needed.');
  await why
    .getByRole('button', { name: `Start ${follower}` })
    .first()
    .click();
  await expect(why).toContainText(/n\d leads term \d+; 2 of 3 voters agree/);
  await dashboard.expectHealth('at-risk');
});

test('a leader change is explained by the killed leader, with a link to that moment', async ({
  page,
  cluster,
  dashboard,
}) => {
  await dashboard.expectHealthy();
  const first = await dashboard.leader();
  await cluster.act(first, 'kill');
  await dashboard.leaderAfter(first);
  await dashboard.goTo('cluster?why=change');
  await expect(answer(dashboard)).toContainText(`the process of ${first} was killed`);
  await answer(dashboard)
    .getByRole('link', { name: /^\d\d:/ })
    .first()
    .click();
  await expect(page).toHaveURL(/#\/cluster\?.*t=\d+/);
});

test('a leader change is explained by injected faults, with the name of who injected them', async ({
  cluster,
  dashboard,
}) => {
  await dashboard.expectHealthy();
  const first = await dashboard.leader();
  const others = ['n1', 'n2', 'n3'].filter((id) => id !== first);
  for (const other of others) await cluster.fault(first, other, { type: 'cut' });
  await dashboard.leaderAfter(first);
  await dashboard.goTo('cluster?why=change');
  await expect(answer(dashboard)).toHaveAttribute('data-cause', 'cut-off');
  await expect(answer(dashboard)).toContainText(`because of injected faults on ${first} → `);
  await expect(answer(dashboard)).toContainText('(by a test)');
});

test('a lagging follower is explained by a fault, and healing the fault lets it catch up', async ({
  cluster,
  dashboard,
}) => {
  await dashboard.expectHealthy();
  const [leader, follower] = [await dashboard.leader(), await dashboard.follower()];
  await dashboard.goTo(`cluster?why=behind%3A${follower}`);
  await expect(answer(dashboard)).toHaveAttribute('data-cause', 'not-behind');
  await cluster.fault(leader, follower, { type: 'cut' });
  await cluster.set(leader, 'meanwhile', 'yes');
  await expect(answer(dashboard)).toHaveAttribute('data-cause', 'link-faults');
  await answer(dashboard).getByRole('button', { name: /^Heal/ }).click();
  await expect(answer(dashboard)).toHaveAttribute('data-cause', 'not-behind');
});

test('a pending write is explained by the nodes that have not acknowledged it', async ({
  cluster,
  dashboard,
}) => {
  await dashboard.expectHealthy();
  const leader = await dashboard.leader();
  const others = ['n1', 'n2', 'n3'].filter((id) => id !== leader);
  await dashboard.goTo('cluster?why=pending');
  await expect(answer(dashboard)).toHaveAttribute('data-cause', 'nothing-pending');
  // The delay is shorter than the election timeout, so the leader stays.
  for (const other of others) await cluster.fault(leader, other, { type: 'delay', ms: 400 });
  const writer = new Writer(cluster, [leader]);
  await expect(answer(dashboard)).toHaveAttribute('data-cause', 'acknowledgements');
  await writer.stop();
  expect(writer.acknowledged).toBeGreaterThan(0);
  await expect(answer(dashboard)).toHaveAttribute('data-cause', 'nothing-pending');
});
