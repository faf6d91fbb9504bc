import type { Locator } from '@playwright/test';
import { ClusterPage, screens } from '../support/pages/cluster.js';
import { replayElection, watchReplayOfKill } from '../support/pages/replay.js';
import { expect, test } from '../support/test.js';

// Drawing the messages takes more processor time than all else. The journey through a lesson has animations.
test.use({ viewport: screens.laptop, contextOptions: { reducedMotion: 'reduce' } });

test('a visitor watches the nodes, joins one, writes keys, kills the leader, replays the election and restarts the node without scrolling', async ({
  cluster,
  dashboard,
}) => {
  const { page } = dashboard;
  const first = new ClusterPage(page);
  const suggestion = page.getByRole('complementary', { name: 'Suggestion' });

  async function expectInSight(...controls: Locator[]): Promise<void> {
    for (const part of [...controls, first.ring, first.logs]) {
      await expect(part).toBeInViewport({ ratio: 1 });
    }
  }

  async function clickInSight(name: string): Promise<void> {
    // The verdict, which comes first, also offers to start a node.
    const button = first.button(name).last();
    await expectInSight(button);
    await button.click();
  }

  /** Waits until the ring shows this role for the node, with the term and the commit index of the leader. */
  async function expectCurrent(id: string, role: string): Promise<void> {
    await expect(async () => {
      const { term, commitIndex } = (await cluster.status(await dashboard.leader()))!;
      expect(await first.caption(id).innerText()).toMatch(
        new RegExp(`${role}\\D+${term}\\D+${commitIndex}\\b`),
      );
    }).toPass();
  }

  await dashboard.expectHealthy();
  const leader = await dashboard.leader();
  await expectCurrent(leader, 'Leader');

  await expect(suggestion).toContainText('write a key');
  await expectInSight(first.button('Join a node'));
  await first.addNode('n4');
  await first.expectReports('n1', 'n2', 'n3', 'n4');

  await dashboard.askAt('n2');
  await dashboard.set('colour', 'blue');
  await expectInSight(first.button('Write'));
  expect(await cluster.get('n4', 'colour')).toBe('blue');

  await expect(suggestion).toContainText(`kill the leader ${leader}`);
  await clickInSight(`Kill ${leader}`);
  await expect(first.node(leader)).toHaveAccessibleName(/Down/);
  const next = await dashboard.leaderAfter(leader);
  await dashboard.expectHealth('at-risk');
  expect((await cluster.set(next, 'shape', 'round')).status).toBe(200);

  await expect(suggestion).toContainText('replay the election');
  await expectInSight(first.button('Replay the election').last());
  await replayElection(page, next);
  await watchReplayOfKill(page, leader, next);
  await expect(dashboard.keyForm.getByRole('textbox', { name: 'Key' })).toHaveValue('colour');
  await expect(suggestion).toContainText(`start ${leader}`);

  await clickInSight(`Start ${leader}`);
  await dashboard.expectHealthy();
  await expect(suggestion).toHaveCount(0);
  await expectCurrent(leader, 'Follower');
  await dashboard.askAt(leader);
  await expect(await dashboard.get('colour')).toHaveText('blue');
  await expect(await dashboard.get('shape')).toHaveText('round');

  await page.setViewportSize(screens.desktop);
  await expectInSight(...['Join a node', 'Write', /^Kill n/].map((name) => first.button(name)));
});
