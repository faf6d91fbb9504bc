import { Test } from '@nestjs/testing';
import { RaftModule } from 'quorate/nest';
import { formatReport, simulate, workloadOf } from 'quorate/raft/simulation';
import { Stock } from './stock.js';
import { StockController } from './stock.controller.js';

test('only what is in stock can be taken, also under fake timers', async () => {
  vi.useFakeTimers();
  const module = await Test.createTestingModule({
    imports: [RaftModule.forTest(), RaftModule.forFeature([Stock])],
    controllers: [StockController],
  }).compile();
  const controller = module.get(StockController);
  expect(await controller.add('x')).toBe(1);
  expect(await controller.take('x')).toBe(0);
  await expect(controller.take('x')).rejects.toThrow('Too few of x');
  expect(await module.get(Stock).read((state) => state)).toStrictEqual({ x: 0 });
  expect(await Promise.all([controller.refill('x'), controller.refill('x')])).toEqual([10, 10]);
  await module.close();
  vi.useRealTimers();
});

test('replicas agree, and no count is negative, under faults', async () => {
  const workload = workloadOf(Stock, {
    command: (random) => [random.pick(['add', 'take'] as const), 'x', random.integer([1, 9])],
    invariant: (state) => Object.values(state).every((count) => count >= 0),
  });
  let passed = 0;
  for (const seed of [1, 2, 3, 4, 5]) {
    const report = await simulate({ seed, durationMs: 8000, workload });
    if (report.verdict === 'violated') throw new Error(formatReport(report));
    if (report.verdict === 'passed') passed++;
  }
  if (passed < 2) throw new Error('Too few runs made progress.');
}, 60_000);
