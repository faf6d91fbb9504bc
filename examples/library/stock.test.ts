import { embed } from '@quorate/embed';
import { inMemory } from '@quorate/raft';
import { replicate, Replicated } from '@quorate/typed';
import { fromEnvironment } from '@quorate/settings';
import { temporaryFolder } from '@quorate/test-kit';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Stock, use, Warehouse } from './stock.js';

test('the example for typed state runs as a single node', async () => {
  vi.stubEnv('RAFT_VOLUME_DIR', temporaryFolder(onTestFinished));
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(await use()).toBe(3);
});

test('the example for migrations keeps the counts of its first release', async () => {
  const volume = inMemory();
  const first = new (Replicated({ counts: { x: 5 } }, { add: ({ counts }) => ++counts.x }))();
  const before = await replicate(first, volume);
  await first.add();
  await before.close();

  const warehouse = new Warehouse();
  const node = await replicate(warehouse, { ...volume, transport: inMemory().transport });
  onTestFinished(() => node.close());
  expect(await warehouse.reserve('x')).toBe(1);
  expect(await warehouse.read((all) => all)).toEqual({ items: { x: { count: 6, reserved: 1 } } });
});

test('the state of `replicate` moves to an embedded node with formerState', async () => {
  vi.stubEnv('RAFT_VOLUME_DIR', temporaryFolder(onTestFinished));
  onTestFinished(() => void vi.unstubAllEnvs());
  const [former, stock] = [new Stock(), new Stock()];
  const before = await replicate(former, fromEnvironment());
  await former.add('x', 5);
  await before.close();

  const app = await embed({ states: { stock }, formerState: 'stock' });
  onTestFinished(() => app.close());
  expect(await stock.add('x', 1)).toBe(6);
});
