import { expect, test } from 'vitest';
import { Random } from '../time/random.js';
import { Timeline } from '../time/timeline.js';
import { Lifetime } from '../world/lifetime.js';
import { clockFaults } from './clock-faults.js';
import type { FaultContext } from './fault.js';

const { 'clock-jump': clockJump, sleep } = clockFaults;

test('the wall clock is not changed while the machine sleeps, but can be changed when it is awake', () => {
  const lifetime = new Lifetime(new Timeline());
  const node = { lifetime, pause: () => lifetime.pause(), resume: () => lifetime.resume() };
  const cluster = { nodes: [node], leader: () => undefined, node: () => undefined };
  const context = { cluster, random: new Random(1) } as unknown as FaultContext;

  const wake = sleep.inject(context);
  const { wall } = lifetime;
  expect(clockJump.inject(context)).toBeNull();
  expect(lifetime.wall).toBe(wall);
  wake?.();
  expect(clockJump.inject(context)).not.toBeNull();
  expect(lifetime.wall).not.toBe(wall);
});
