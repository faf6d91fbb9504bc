import { expect, type Page } from '@playwright/test';
import { ClusterPage } from './cluster.js';

export const replayOn = (page: Page) => page.getByRole('region', { name: 'Replay' });

/** Starts the replay once the page knows of the winner's first commit, because an earlier replay would lack that step. */
export async function replayElection(page: Page, winner: string): Promise<void> {
  const first = new ClusterPage(page);
  await expect(first.node(winner)).toHaveAccessibleName(/Leader/);
  const [term] = /term \d+/.exec((await first.caption(winner).textContent()) ?? '')!;
  const applied = first.logs.locator(`[data-entry^="${winner}:"][data-cell="applied"]`);
  await expect(applied.last()).toContainText(term);
  await first.button('Replay the election').last().click();
}

export async function pauseAt(page: Page, title: string): Promise<void> {
  const step = replayOn(page)
    .getByRole('listitem')
    .filter({ has: page.getByText(title, { exact: true }) });
  await step.getByRole('button').click();
  await expect(step).toHaveAttribute('aria-current', 'step');
}

/** Checks the steps of a running replay after the leader was killed, and plays it to its end. */
export async function watchReplayOfKill(page: Page, killed: string, winner: string): Promise<void> {
  const [replay, first] = [replayOn(page), new ClusterPage(page)];

  await pauseAt(page, 'Leader lost');
  await expect(replay.getByRole('heading')).toContainText(
    `${killed} was killed. Its connections closed`,
  );
  await expect(replay).toContainText(/PreVote.*RequestVote.*Majority.*First commit/);
  await expect(replay).not.toContainText('not recorded');
  await expect(first.node(winner)).toHaveAccessibleName(/Follower|andidate/);

  await pauseAt(page, 'Majority');
  await expect(replay.getByRole('heading')).toContainText(`votes are a majority, so ${winner}`);
  await expect(first.node(winner)).toHaveAccessibleName(/Leader/);
  for (const part of [replay, first.ring, first.logs]) {
    await expect(part).toBeInViewport({ ratio: 1 });
  }
  await first.button('Continue').click();
  await expect(replay).toHaveCount(0);
}
