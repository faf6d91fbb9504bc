import { Dashboard } from '../support/dashboard.js';
import { ClusterPage, screens } from '../support/pages/cluster.js';
import { expect, test } from '../support/test.js';

/** The nodes of the ring in one painted frame. */
type Frame = { id: string; isInside: boolean }[];

declare global {
  interface Window {
    ringFrames: Frame[];
  }
}

// In this window, each new row of the logs takes much height from the ring.
test.use({ viewport: screens.desktop, contextOptions: { reducedMotion: 'no-preference' } });

/** Runs in the page, and measures each frame just before it is painted. */
function recordFrames(): void {
  const measure = (ring: Element): Frame => {
    const panel = ring.getBoundingClientRect();
    return [...ring.querySelectorAll<HTMLElement>('[data-node] > button')].map((node) => {
      const { left, right, top, bottom } = node.getBoundingClientRect();
      const margins = [
        left - panel.left,
        panel.right - right,
        top - panel.top,
        panel.bottom - bottom,
      ];
      return { id: node.title, isInside: Math.min(...margins) >= 0 };
    });
  };
  // The newest observer runs after those of the page. A task after the paint would see states that are never painted.
  const observeFrame = () =>
    new ResizeObserver((_, observer) => {
      observer.disconnect();
      const ring = document.querySelector('[data-testid=ring]');
      if (ring) window.ringFrames.push(measure(ring));
      requestAnimationFrame(observeFrame);
    }).observe(document.documentElement);
  window.ringFrames = [];
  requestAnimationFrame(observeFrame);
}

test('no frame of a load or a join shows a node outside the ring’s panel', async ({
  page,
  cluster,
}) => {
  const [dashboard, first] = [new Dashboard(page, cluster.url), new ClusterPage(page)];
  async function expectInsideUntilSettled(step: string, ids: readonly string[]): Promise<void> {
    await expect(page.locator('[data-field=reasons]')).toContainText(
      `${ids.length} of ${ids.length} voters`,
    );
    await first.settled();
    const frames = await page.evaluate(() => window.ringFrames.splice(0));
    expect(
      frames.at(-1)?.map(({ id }) => id),
      step,
    ).toEqual(ids);
    expect
      .soft(
        frames.flat().filter(({ isInside }) => !isInside),
        step,
      )
      .toEqual([]);
  }

  await page.addInitScript(recordFrames);
  await dashboard.open();
  await expectInsideUntilSettled('a load', ['n1', 'n2', 'n3']);
  await first.addNode('n4');
  await expectInsideUntilSettled('a join', ['n1', 'n2', 'n3', 'n4']);
});
