import { expect, ownClusterTest as test } from '../support/test.js';

/** The start and the end of an action, by the clock that the browser and the nodes share. */
async function timed(action: () => Promise<unknown>) {
  const from = Date.now();
  await action();
  return { from, to: Date.now() };
}

/** The page aligns the nodes' clocks with its own to within this time, ms. */
const skewMs = 500;

function expectDuring(t: number, { from, to }: { from: number; to: number }): void {
  expect(t).toBeGreaterThan(from - skewMs);
  expect(t).toBeLessThan(to + skewMs);
}

test('an open page shows a restart of the local cluster, and a later kill, at their real times', async ({
  cluster,
  dashboard,
  page,
}) => {
  const events = page.getByRole('list', { name: 'Events' });
  const timeline = page.getByRole('region', { name: 'Timeline' });
  const bars = (name: string) => timeline.getByRole('img', { name: new RegExp(`^${name}`) });

  /** The time of the newest line with this text. */
  async function timeInEvents(text: RegExp): Promise<number> {
    const line = events.getByRole('listitem').filter({ hasText: text }).first();
    return Number(/t=(\d+)/.exec((await line.getByRole('link').getAttribute('href'))!)![1]);
  }

  /** The times at both ends of a node's last bar with this name, by the axis of the timeline. */
  async function timesInTimeline(name: string) {
    await expect(bars(name).last()).toBeAttached();
    return timeline.evaluate((section, name) => {
      const ticks = [...section.querySelectorAll<HTMLElement>('.axis span')].map((tick) => {
        const [hours, minutes, seconds] = tick.textContent.split(':').map(Number);
        const t = new Date().setHours(hours!, minutes, 0, 1_000 * seconds!);
        return { t, left: parseFloat(tick.style.left) };
      });
      const [first, last] = [ticks[0]!, ticks.at(-1)!];
      const timeAt = (left: number) =>
        first.t + ((left - first.left) * (last.t - first.t)) / (last.left - first.left);
      const { style } = [...section.querySelectorAll<HTMLElement>(`[title^="${name}"]`)].at(-1)!;
      const [left, width] = [style.left, /[\d.]+%/.exec(style.width)![0]].map(parseFloat);
      return { from: timeAt(left!), to: timeAt(left! + width!) };
    }, name);
  }

  /** Waits until a node has led for this long, and returns it. A busy machine may replace one. */
  function leaderFor(seconds: number): Promise<string> {
    return cluster.until(`a node has led for ${seconds} s`, async () => {
      const leader = await dashboard.leader();
      const title = await bars(`${leader} leads`).last().getAttribute('title');
      return Number(/(\d+) s$/.exec(title!)?.[1]) >= seconds && leader;
    });
  }

  await dashboard.goTo('cluster?lanes=open');
  await dashboard.expectHealthy();
  // The longer the first processes have run, the more easily their times are taken for later ones.
  const first = await leaderFor(10);
  await expect(events).toContainText(`${first} leads term`);
  await expect(events).not.toContainText('features');

  const stop = await timed(() => cluster.end());
  await dashboard.expectHealth('disconnected');
  for (const id of ['n1', 'n2', 'n3']) {
    expectDuring(await timeInEvents(new RegExp(`${id}[ ,].*stopped`)), stop);
    expectDuring((await timesInTimeline(`${id} is down`)).from, stop);
  }
  expectDuring((await timesInTimeline(`${first} leads`)).to, stop);

  const healths = await dashboard.banner.evaluateHandle((banner) => {
    const seen = new Set<string | undefined>();
    const note = () => seen.add(banner.querySelector<HTMLElement>('[data-health]')?.dataset.health);
    new MutationObserver(note).observe(banner, { subtree: true, attributes: true });
    return seen;
  });
  const start = await timed(async () => {
    await cluster.restart();
    await dashboard.expectHealthy();
  });
  expect(await healths.evaluate((seen) => [...seen])).not.toContain('quorum-lost');
  for (const id of ['n1', 'n2', 'n3']) {
    expectDuring((await timesInTimeline(`${id} is down`)).to, start);
  }

  const second = await leaderFor(3);
  const kill = await timed(() => cluster.act(second, 'kill'));
  const third = await dashboard.leaderAfter(second);
  expectDuring(await timeInEvents(new RegExp(`${second} was killed; ${third} elected`)), kill);
  expectDuring((await timesInTimeline(`${second} leads`)).to, kill);
  expectDuring((await timesInTimeline(`${second} is down`)).from, kill);
  await expect(events).not.toContainText('features');
});
