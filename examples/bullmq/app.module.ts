import { Module } from '@nestjs/common';
import { RaftModule } from 'quorate/nest';
import { QuorateBullModule } from 'quorate/nest/bullmq';
import { MailModule } from './mail.module.js';

@Module({
  imports: [
    RaftModule.forRoot({ url: process.env.QUORATE_URL, drainMs: 20_000 }),
    QuorateBullModule.forRoot({ defaultJobOptions: { removeOnComplete: 100, removeOnFail: 1000 } }),
    MailModule,
  ],
})
export class AppModule {}
