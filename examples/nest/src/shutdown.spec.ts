import { EventEmitter, once } from 'node:events';
import { Injectable } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { Client, QueueWorker, RaftModule } from 'quorate/nest';
import { type Job, queue } from 'quorate/queue';

const events = new EventEmitter();
const steps: string[] = [];
const smtp = {
  async send(to: string) {
    events.emit('sending');
    await once(events, 'accepted');
    steps.push(`sent to ${to}`);
  },
  close: () => steps.push('closed'),
};

@Injectable()
class Mailer {
  constructor(private readonly db: Client) {}

  welcome(to: string) {
    return queue(this.db, 'mail').add({ to });
  }

  @QueueWorker('mail', { concurrency: 8 })
  async send({ data }: Job<{ to: string }>) {
    await smtp.send(data.to);
  }

  onModuleDestroy() {
    smtp.close();
  }
}

test('a running job ends before onModuleDestroy closes what the job uses', async () => {
  const module = await Test.createTestingModule({
    imports: [RaftModule.forTest()],
    providers: [Mailer],
  }).compile();
  await module.init();
  await Promise.all([once(events, 'sending'), module.get(Mailer).welcome('ann')]);

  const closed = module.close();
  await module.get(Client).set('client', 'still open');
  events.emit('accepted');
  await closed;
  expect(steps).toEqual(['sent to ann', 'closed']);
});
