import { expect } from '@playwright/test';
import { accessibilityViolations, pages } from '../support/accessibility.js';
import { ClusterPage } from '../support/pages/cluster.js';
import { electionStory, test } from '../support/recorded.js';

const { first, second } = electionStory();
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

test('Data page of a recording: a note says that recordings have no values', async ({
  dashboard,
}) => {
  await dashboard.goTo(at('data', second));
  await expect(dashboard.main.getByRole('note')).toContainText('the timeline holds no values');
  await expect(dashboard.main).toContainText('A recording has no keys, and no history of keys.');
  await expect(dashboard.main.getByRole('button', { name: 'New key', exact: true })).toHaveCount(0);
});

test('an address opens the lanes of a recording, which are accessible', async ({ dashboard }) => {
  const place = `${at('cluster', second)}&lanes=open`;
  await dashboard.goTo(place);
  const lanes = dashboard.page.getByRole('region', { name: 'Timeline' });
  for (const name of [`leads term ${first.term}`, 'is down', 'started']) {
    await expect(lanes.getByRole('img', { name: `${first.leader} ${name}` }).last()).toBeVisible();
  }
  expect(await dashboard.overflow()).toBe(0);
  expect(await accessibilityViolations(dashboard, [place])).toEqual([]);
});

test('Nodes page of a recording: three voters, one of them down', async ({ dashboard }) => {
  const { main } = dashboard;
  await dashboard.goTo(at('nodes', second));
  const row = (id: string) => main.locator(`tr[data-node="${id}"]`);
  await expect(row(second.leader)).toContainText('Leader');
  await expect(row(first.leader)).toContainText('Down');
});

test('no page of a recording offers an action that changes a cluster', async ({ dashboard }) => {
  const actions =
    /^(Kill|Stop|Pause|Resume|Start|Restart|Wipe|Elect|Make|Promote|Demote|Remove|Join|Apply|Heal|Set|New key|Delete)\b/;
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
