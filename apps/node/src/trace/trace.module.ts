import { Module } from '@nestjs/common';
import { TraceService } from '@quorate/observe';
import { RaftService } from '@quorate/nest';
import { EventFeed } from '../events/event-feed.js';
import { EventsModule } from '../events/events.module.js';

const trace = {
  provide: TraceService,
  inject: [RaftService, EventFeed],
  useFactory: (raft: RaftService, { run }: EventFeed) => new TraceService(raft, run),
};

@Module({ imports: [EventsModule], providers: [trace], exports: [TraceService] })
export class TraceModule {}
