import { Injectable } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { Client, QueueWorker, RaftModule } from 'quorate/nest';
import { type Job, queue } from 'quorate/queue';

@Injectable()
class Reminders {
  constructor(private readonly db: Client) {}

  async remindTomorrow(to: string) {
    await queue(this.db, 'reminders').add({ to }, { delayMs: 24 * 60 * 60 * 1000 });
  }

  @QueueWorker('reminders')
  send({ data }: Job<{ to: string }>) {
    return { writes: [{ type: 'set', key: `reminded/${data.to}`, value: 'yes' }] };
  }
}

afterEach(() => void vi.useRealTimers());

test.each(['real', 'fake'])('a reminder is added and sent, under %s timers', async (timers) => {
  if (timers === 'fake') vi.useFakeTimers();

  const module = await Test.createTestingModule({
    imports: [RaftModule.forTest()],
    providers: [Reminders],
  }).compile();
  const db = module.get(Client);
  const jobs = queue(db, 'reminders');

  await module.get(Reminders).remindTomorrow('ann');
  const added = [];
  for await (const job of jobs.list('delayed')) added.push(job);
  expect(added).toMatchObject([{ data: { to: 'ann' } }]);

  // Without a delay, the job is due now. init() starts the workers.
  const { id, data } = added[0];
  await jobs.replace(id, data);
  await module.init();
  // A finished job is gone, and a failed attempt leaves its error.
  for (let job; (job = await jobs.get(id));) expect(job.error).toBeUndefined();
  expect(await db.get('reminded/ann')).toBe('yes');
  await module.close();
});
