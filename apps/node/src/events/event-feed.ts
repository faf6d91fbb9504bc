import { randomUUID } from 'node:crypto';
import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import type { EventBatch } from '@quorate/contract';
import { Log } from '@quorate/embed/internals';
import { RaftService } from '@quorate/nest';
import { describe, describeMembers, eventBatch } from '@quorate/observe';
import { ElectionAttempts } from './election-attempts.js';

/** Writes the node's events to the log, and provides the latest events with their texts to the dashboard. */
@Injectable()
export class EventFeed implements OnApplicationBootstrap {
  /** Id of this run of the process. Sequence numbers of events restart with each run. */
  readonly run = randomUUID();

  constructor(
    @Inject(RaftService) private readonly raft: RaftService,
    private readonly log: Log,
  ) {}

  onApplicationBootstrap(): void {
    this.logInitialState();
    // Ends when the node closes.
    void this.logEvents();
  }

  get lastSeq(): number {
    return this.raft.node.lastEventSeq;
  }

  after(seq: number, limit: number): EventBatch {
    return eventBatch(this.raft.node, this.run, seq, limit);
  }

  /** No event reports the state with which the node starts. */
  private logInitialState(): void {
    const { configuration, role, term } = this.raft.node.status;
    const members = describeMembers(configuration);
    this.log.info(`initial configuration, index ${configuration.index}: ${members}`);
    this.log.info(`entering ${role} state, term ${term}`);
  }

  private async logEvents(): Promise<void> {
    const attempts = new ElectionAttempts((count) => {
      this.log.info(
        `no leader after ${count} election attempts: from now on, one attempt per minute is logged`,
      );
    });
    for await (const event of this.raft.node.events({ since: 1 })) {
      if (event.type === 'dropped') {
        this.log.warn(`${event.count} events are missing in the log, because there were too many`);
      } else if (attempts.isLogged(event)) {
        const { level, text } = describe(event);
        this.log.print(level, text, { event });
      }
    }
  }
}
