import { type Job, runJob } from '@quorate/raft-sim/job';
import recordedSeeds from '@quorate/raft-sim/recorded-seeds.json' with { type: 'json' };
import { expect, test } from 'vitest';
import { NodeSocket } from './node-socket.js';
import { SimulatorRun } from './simulator-run.js';

const name = 'takes-refusals-for-votes';
const job: Job = { type: 'planted', seed: recordedSeeds[name], name };

test('the page sees the run of the simulator until its violation, which comes at the same time', async () => {
  const { violation } = await runJob(job);
  if (violation === null) throw new Error('this seed no longer breaks a rule');
  const run = new SimulatorRun(job);
  await run.begin();
  const heard = new Set<string>();
  const sockets = new Map<unknown, NodeSocket>();
  while (run.timeline.now < violation.at - 50) {
    for (const { node } of run.machines) {
      if (node === null || sockets.has(node)) continue;
      const socket = new NodeSocket(node, (message) => heard.add(message));
      socket.heard('resume', { run: null, seq: 0 });
      socket.heard('trace', true);
      sockets.set(node, socket);
    }
    await run.runUntil(run.timeline.now + 50);
    for (const socket of sockets.values()) socket.update();
    expect(run.violations).toEqual([]);
  }
  expect([...heard]).toEqual(expect.arrayContaining(['events', 'status', 'trace']));
  await run.runUntil(violation.at + 1_000);
  expect(run.isOver).toBe(true);
  const { detail, at } = violation;
  expect(run.violations).toEqual([{ rule: 'Leader Completeness', detail, at }]);
  expect(run.timeline.now).toBe(at);
});

test('the page can read the logs of the nodes, but a change is refused with the reason', async () => {
  const run = new SimulatorRun({
    type: 'seed',
    run: { seed: 1, weather: { faultsFromMs: 9_000 } },
  });
  await run.begin();
  await run.runUntil(3_000);
  const node = run.machines.find((machine) => machine.node !== null)?.id ?? '';
  const request = { node, headers: {}, body: null };
  const log = await run.answer({ ...request, method: 'GET', path: '/log' });
  expect(log?.body).toContain('"key ');
  const write = run.answer({ ...request, method: 'PUT', path: '/kv/a' });
  await expect(write).rejects.toThrow('You can watch it, but not change it.');
});
