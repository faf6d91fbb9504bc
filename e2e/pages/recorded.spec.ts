import { expect } from '@playwright/test';
import { accessibilityViolations, pages } from '../support/accessibility.js';
import { ClusterPage } from '../support/pages/cluster.js';
import { electionStory, test } from '../support/recorded.js';

const { first, second } = electionStory();
const third = ['n1', 'n2', 'n3'].find((id) => id !== first.leader && id !== second.leader) ?? '';
/** Address of a page at a time of the recording. */
const at = (place: string, { t }: { readonly t: number }) => `${place}?t=${t}`;

test('Cluster page of a recording: health, roles and messages before and after a failover', async ({
  dashboard,
}) => {
  const { main } = dashboard;
  await dashboard.goTo(at('cluster', first));
  await dashboard.expectHealthy(first.leader);
  await expect(main.getByRole('heading', { level: 1 })).toHaveText('Healthy.');
  const ring = new ClusterPage(dashboard.page);
  await expect(ring.node(first.leader)).toHaveAccessibleName(
    `${first.leader}, Leader, term ${first.term}`,
  );

  await dashboard.goTo(at('cluster', second));
  await dashboard.expectHealth('at-risk');
  await dashboard.expectLeader(second.leader);
  await expect(main.getByRole('heading', { level: 1 })).toContainText(
    `At risk: ${first.leader} is down`,
  );
  await expect(ring.node(first.leader)).toHaveAccessibleName(/Down/);
  await expect(ring.node(second.leader)).toHaveAccessibleName(/Leader/);
  await expect(ring.message(/heartbeat/i).first()).toBeAttached();
});

test('Nodes page of a recording: comparison of a node with the leader, and the leader that each node knew', async ({
  dashboard,
}) => {
  const { main } = dashboard;
  await dashboard.goTo(at(`nodes/${third}`, second));
  const comparison = main.getByRole('group', { name: 'Role and term' });
  await expect(comparison.getByRole('columnheader')).toHaveText([
    'Role and term',
    third,
    `${second.leader} (leader)`,
  ]);
  await expect(comparison.getByRole('row', { name: /^Role (?!and)/ })).toContainText('leader');

  await dashboard.goTo(at(`nodes/${third}`, first));
  await expect(dashboard.fact(third, 'leader')).toHaveAttribute('data-value', first.leader);
  await dashboard.goTo(at(`nodes/${third}`, second));
  await expect(dashboard.fact(third, 'leader')).toHaveAttribute('data-value', second.leader);
  await expect(dashboard.fact(third, 'vote')).toHaveAttribute('data-value', second.leader);
});

test('Data page of a recording: a note says that recordings have no values', async ({
  dashboard,
}) => {
  await dashboard.goTo(at('data', second));
  await expect(dashboard.main.getByRole('note')).toContainText('the history holds no values');
  await expect(dashboard.main.getByRole('button', { name: 'New key', exact: true })).toHaveCount(0);
});

test('Timeline of a recording: the election with its votes, and the leaders over time', async ({
  dashboard,
}) => {
  const { main } = dashboard;
  await dashboard.goTo(at('timeline', second));
  const elections = main.getByRole('region', { name: 'Elections' }).first();
  const row = elections
    .getByRole('row')
    .filter({ hasText: `${first.leader} closed its connection` });
  await expect(row).toContainText(`${second.term}${second.leader}`);
  await expect(row).toContainText('2 votes, 2 needed');
  await expect(row).toContainText('elected');
  await row.getByRole('button', { name: /^Votes for/ }).click();
  await expect(elections.getByRole('listitem').filter({ hasText: third }).first()).toContainText(
    'granted',
  );
  await expect(
    main.getByRole('img', { name: `${first.leader} leads term ${first.term}` }),
  ).toBeVisible();
  await expect(main.getByRole('img', { name: `${first.leader} is down` })).toBeVisible();
});

test('Nodes page of a recording: three voters, one of them down', async ({ dashboard }) => {
  const { main } = dashboard;
  await dashboard.goTo(at('nodes', second));
  await expect(main.getByText('2 of 3 voters working, 2 needed.')).toBeVisible();
  const row = (id: string) => main.locator(`tr[data-node="${id}"]`);
  await expect(row(second.leader)).toContainText('Leader');
  await expect(row(first.leader)).toContainText('Down');
});

test('no page of a recording offers an action that changes a cluster', async ({ dashboard }) => {
  const actions =
    /^(Kill|Stop|Pause(?! feed)|Resume|Start|Restart|Wipe|Elect|Transfer|Promote|Demote|Remove|Join|Apply|Heal|Set|New key|Delete)\b/;
  for (const place of [...pages, `nodes/${second.leader}`]) {
    await dashboard.goTo(at(place, second));
    await expect(dashboard.main.getByRole('heading', { level: 1 })).toBeVisible();
    const offered = dashboard.main.getByRole('button', { name: actions, disabled: false });
    expect(await offered.allTextContents(), place).toEqual([]);
  }
});

test('no page of a recording has an accessibility violation', async ({ dashboard }) => {
  const places = [...pages, `nodes/${second.leader}`].map((place) => at(place, second));
  expect(await accessibilityViolations(dashboard, places)).toEqual([]);
});

test('every page of a recording fits the width of the screen', async ({ dashboard }) => {
  for (const place of [...pages, `nodes/${second.leader}`]) {
    await dashboard.goTo(at(place, second));
    expect(await dashboard.overflow(), place).toBe(0);
  }
});
