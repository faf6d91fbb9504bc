import { Inject, Injectable } from '@nestjs/common';
import type { AutopilotStatus, NodeStatus } from '@quorate/contract';
import type { ServedNode } from '@quorate/embed/internals';
import { errorBody, HttpError } from '@quorate/http';
import { RaftService } from '@quorate/nest';
import { READ_STATUS, READ_UNREADINESS } from '../injection-tokens.js';
import { ProcessService } from '../process/process.service.js';
import { TokenChecks } from './token-checks.js';

/** Status and readiness of this node. */
@Injectable()
export class ClusterService {
  constructor(
    private readonly raft: RaftService,
    @Inject(READ_STATUS) private readonly readStatus: () => NodeStatus,
    @Inject(READ_UNREADINESS) private readonly readUnreadiness: ServedNode['unreadiness'],
    private readonly tokenChecks: TokenChecks,
    private readonly processes: ProcessService,
  ) {}

  get status(): NodeStatus {
    const status = { ...this.readStatus(), processControl: this.processes.control };
    return { ...status, ...this.tokenChecks.of(status) };
  }

  /** What the autopilot of this node would do now about members that have failed. */
  get autopilot(): AutopilotStatus {
    const { autopilot, internals } = this.raft.node;
    const plan = autopilot?.plan() ?? null;
    const mode = internals.options.autopilot?.dryRun === true ? 'dry-run' : 'on';
    return {
      mode: autopilot === null ? 'off' : mode,
      plan: plan && { remove: plan.remove, keep: [...plan.keep] },
    };
  }

  /** Why this node cannot serve requests; null if it can. */
  get unreadiness(): string | null {
    return this.readUnreadiness();
  }

  /** @throws HttpError 503 with the reason if this node cannot serve requests. */
  checkReady(): void {
    const reason = this.unreadiness;
    if (reason === null) return;
    throw new HttpError(503, errorBody('not-ready', reason, { retryable: true }));
  }
}
