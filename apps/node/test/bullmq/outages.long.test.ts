import { expect, test } from 'vitest';
import { until } from '../../../../tools/test-kit/index.mjs';
import { type App, expectNone, runShuffled, seed, type Step } from '../disturbed-apps.js';
import { faults } from '../leader-faults.js';
import { Application, lockDuration } from './application.js';

/** The jobs of a large flow or bulk. They need several transactions. */
const size = 2000;

const failovers = (application: Application) =>
  Object.entries(faults).map(([name, begin]): Step => [name, () => application.failOver(begin)]);

const whenReady = (app: App) =>
  until(`${app.name} is ready`, () => app.program.isRunning && app.hasReported);

/** Counts the transactions of one large call. The returned function interrupts such calls after the first one, in the middle, and before the last one. */
async function prepareLargeCalls(application: Application, kind: 'bulk' | 'flow') {
  const { reports } = application;
  const importer = application.startApp('importer', `importer of ${kind}s`);
  const outcomes = ['acknowledged', 'unknown', 'not-applied'];
  const reach = (id: string, types: string[]) =>
    until(`${id} is ${types.join(' or ')}`, () =>
      types.some((type) => reports.idsOf(type).includes(id)),
    );
  const add = async (id: string, writes?: number) => {
    console.log(id);
    await whenReady(importer);
    importer.program.child.stdin!.write(`${JSON.stringify({ kind, id, size, writes })}\n`);
    await reach(id, ['paused', ...outcomes]);
  };
  await add(kind);
  expect(reports.idsOf('acknowledged')).toContain(kind);
  const total = reports.idsOf('wrote').filter((id) => id === kind).length;
  expect(total).toBeGreaterThan(2);
  return async () => {
    for (const writes of [1, Math.ceil(total / 2), total - 1]) {
      await add(`${kind} killed after ${writes} of ${total} writes`, writes);
      await importer.end('SIGKILL');
    }
    const id = `${kind} paused`;
    await add(id, Math.ceil(total / 2));
    await importer.pause(15_000);
    await reach(id, outcomes);
  };
}

test(`BullMQ stalls no job in failovers, and in outages of up to 30 s (seed ${seed})`, async () => {
  const application = await Application.start();
  await runShuffled([
    ...failovers(application),
    ['the majority is silent for 8 s', () => application.pauseNodesFor(8000, 2)],
    ['all nodes are silent for 15 s', () => application.pauseNodesFor(15_000, 3)],
    ['all nodes are down for 30 s', () => application.killNodesFor(30_000)],
  ]);
  await application.finishAndCheck();
  expectNone(application.reports.stalls());
});

test(`BullMQ completes each job once, and a large flow or bulk whole or not at all, while processes and nodes are killed (seed ${seed})`, async () => {
  const application = await Application.start();
  const { producer, worker, listeners, reports } = application;
  const appFaults: Record<string, (app: App) => Promise<unknown>> = {
    kill: (app) => app.end('SIGKILL'),
    'kill again': (app) => app.end('SIGKILL'),
    stop: (app) => app.end('SIGTERM'),
    pause: (app) => app.pause(app === worker ? 3 * lockDuration : 1000),
  };
  const appSteps = [producer, worker, listeners[0]!].flatMap((app) =>
    Object.entries(appFaults).map(([name, disturb]): Step => [
      `${name}: ${app.name}`,
      async () => {
        await whenReady(app);
        await application.progress();
        await disturb(app);
      },
    ]),
  );
  const bulks = await prepareLargeCalls(application, 'bulk');
  const flows = await prepareLargeCalls(application, 'flow');
  await Promise.all([bulks(), flows(), runShuffled(appSteps), runShuffled(failovers(application))]);
  await application.finishAndCheck();
  for (const type of ['stalled', 'paused']) expect(reports.of(type), type).not.toEqual([]);
});
