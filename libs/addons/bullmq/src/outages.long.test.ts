import { until } from '@quorate/test-kit';
import {
  type App,
  expectNone,
  runShuffled,
  seed,
  type Step,
} from '@quorate/test-kit/clusters/disturbed-apps';
import { faults } from '@quorate/test-kit/clusters/leader-faults';
import { expect, test } from 'vitest';
import { Application, lockDuration } from './test/application.js';

/** The jobs of a large flow or bulk. They need several transactions. */
const size = 2000;

const failovers = (application: Application) =>
  Object.entries(faults).map(([name, begin]): Step => [name, () => application.failOver(begin)]);

const whenReady = (app: App) =>
  until(`${app.name} is ready`, () => app.program.isRunning && app.hasReported);

/** The points at which a large call can be interrupted, each named by an operation of the backend. */
const moments = {
  'before its commit': { type: 'set', key: '/parts/', times: 10 },
  'right after its commit': { type: 'remove', key: '/producer', times: 1 },
  'while its jobs appear': { type: 'remove', key: '/parts/', times: 2 },
};

async function interruptLargeCalls(application: Application, kind: 'bulk' | 'flow') {
  const importer = application.startApp('importer', `importer of ${kind}s`);
  const outcomes = ['acknowledged', 'unknown', 'not-applied'];
  const reach = (id: string, types: string[]) =>
    until(`${id} is ${types.join(' or ')}`, () =>
      types.find((type) => application.reports.idsOf(type).includes(id)),
    );
  // A fault of the nodes may end a call before that moment.
  const addUntil = async (moment: object, title: string) => {
    for (let attempt = 1; attempt <= 10; attempt++) {
      const id = `${kind} ${attempt} ${title}`;
      console.log(id);
      await whenReady(importer);
      importer.program.child.stdin!.write(`${JSON.stringify({ kind, id, size, ...moment })}\n`);
      if ((await reach(id, ['paused', ...outcomes])) === 'paused') return id;
    }
    throw new Error(`No ${kind} could be ${title}.`);
  };
  for (const [name, moment] of Object.entries(moments)) {
    await addUntil(moment, `killed ${name}`);
    await importer.end('SIGKILL');
  }
  // Meanwhile the workers add the rest of its jobs.
  const id = await addUntil(moments['right after its commit'], 'paused');
  await importer.pause(3000);
  await reach(id, outcomes);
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
    pause: (app) => app.pause(app === worker ? 1.5 * lockDuration : 1000),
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
  await Promise.all([
    interruptLargeCalls(application, 'bulk'),
    interruptLargeCalls(application, 'flow'),
    runShuffled(appSteps),
    runShuffled(failovers(application)),
  ]);
  await application.finishAndCheck();
  expect(reports.of('stalled'), 'jobs of the killed worker').not.toEqual([]);
});
