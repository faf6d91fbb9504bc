import { Inject, Injectable } from '@nestjs/common';
import type { EventBatch } from '@quorate/contract';
import type { OpenNode } from '@quorate/embed/internals';
import { eventBatch } from '@quorate/services';
import { OPEN_NODE } from '../host/host.module.js';

/** Provides the node's latest events with their texts to the dashboard. */
@Injectable()
export class EventFeed {
  constructor(@Inject(OPEN_NODE) private readonly open: OpenNode) {}

  /** Id of this run of the node. Sequence numbers of events restart with each run. */
  get run(): string {
    return this.open.run;
  }

  get lastSeq(): number {
    return this.open.node.lastEventSeq;
  }

  after(seq: number, limit: number): EventBatch {
    return eventBatch(this.open.node, this.run, seq, limit);
  }
}
