// This file is the same for Redis and for Quorate.

import {
  BullModule,
  InjectQueue,
  Processor,
  QueueEventsHost,
  QueueEventsListener,
  WorkerHost,
} from '@nestjs/bullmq';
import { Injectable, Module } from '@nestjs/common';
import { type Job, Queue } from 'bullmq';

@Processor('mail')
class MailProcessor extends WorkerHost {
  async process(job: Job<{ to: string }>) {
    return `sent to ${job.data.to}`;
  }
}

@QueueEventsListener('mail')
class MailEvents extends QueueEventsHost {}

@Injectable()
export class MailService {
  constructor(
    @InjectQueue('mail') private readonly mail: Queue,
    private readonly events: MailEvents,
  ) {}

  async onModuleInit() {
    await this.mail.upsertJobScheduler('digest', { pattern: '0 8 * * *' }, { data: { to: 'all' } });
  }

  async welcome(to: string): Promise<string> {
    const job = await this.mail.add('welcome', { to });
    return job.waitUntilFinished(this.events.queueEvents);
  }
}

@Module({
  imports: [BullModule.registerQueue({ name: 'mail' })],
  providers: [MailProcessor, MailEvents, MailService],
})
export class MailModule {}
