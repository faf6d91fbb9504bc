import { expect, test } from 'vitest';
import { leads } from './conditions.js';
import { crash, bootstrapped, lose, paperCluster, timers, wait } from './moves.js';
import { ScriptedSimulation, type ScriptStep } from './scripted-simulation.js';

const start = { moves: [bootstrapped], goal: leads('n1', 2) };
const election = {
  moves: [wait(40), crash('n1'), timers({ n2: 900, n3: 600 })],
  goal: leads('n3', 3),
};

async function atFirstStop(...steps: ScriptStep[]): Promise<ScriptedSimulation> {
  const cluster = new ScriptedSimulation({ setup: paperCluster(3), steps });
  await cluster.begin();
  await cluster.runUntil(Infinity);
  return cluster;
}

const request = (method: string, path: string) => ({
  node: 'n1',
  method,
  path,
  headers: {},
  body: null,
});

test('a script stops at the event of its goal, at the same time at every speed', async () => {
  const [atOnce, slowly] = [await atFirstStop(start, election), await atFirstStop(start, election)];
  await atOnce.runUntil(Infinity);
  do await slowly.runUntil(slowly.timeline.now + 0.8);
  while (slowly.speed !== 0);
  expect(slowly.progress).toEqual({ step: 1, state: 'stopped' });
  expect(slowly.timeline.now).toBe(
    atOnce.eventsOfStep.find(({ type }) => type === 'election-won')?.at,
  );
});

test('a visitor who only looks stays in the script, and one who writes leaves it', async () => {
  const cluster = await atFirstStop(start, election);
  await cluster.answer(request('GET', '/status'));
  expect(cluster.progress.state).toBe('stopped');
  const written = cluster.answer(request('PUT', '/kv/a'));
  await cluster.runUntil(cluster.timeline.now + 500);
  expect((await written)?.status).toBe(200);
  expect(cluster.progress).toEqual({ step: 0, state: 'left' });
});

test('a script that was left loses no more messages and fixes no timeouts', async () => {
  const cluster = await atFirstStop({
    ...start,
    moves: [bootstrapped, lose(() => true), timers({ n2: 600 })],
  });
  cluster.intervene({ type: 'expire-timer', node: 'n3' });
  expect([cluster.loses, cluster.machine('n2')?.electionTimeoutMs]).toEqual([null, null]);
});

test('a script that cannot reach its goal is left', async () => {
  const cluster = await atFirstStop({ moves: ['n1', 'n2', 'n3'].map(crash), goal: () => false });
  expect(cluster.progress.state).toBe('left');
});
