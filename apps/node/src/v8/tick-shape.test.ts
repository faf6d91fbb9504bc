import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { keepTickShape, keptTicks } from './tick-shape.js';

it('keepTickShape keeps a tick object of Node.js', async () => {
  keepTickShape();
  await setImmediate();
  expect(keptTicks()).toHaveLength(1);
  expect(keptTicks()[0]).toHaveProperty('callback');
});
