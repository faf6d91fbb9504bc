import { Inject, Injectable } from '@nestjs/common';
import type { AutopilotStatus, NodeStatus } from '@quorate/contract';
import type { Config, OpenNode } from '@quorate/embed/internals';
import { errorBody, HttpError } from '@quorate/http';
import { CONFIG, OPEN_NODE } from '../injection-tokens.js';
import { versions } from '../version.js';
import { TokenChecks } from './token-checks.js';

/** Status and readiness of this node. */
@Injectable()
export class ClusterService {
  constructor(
    @Inject(OPEN_NODE) private readonly open: OpenNode,
    @Inject(CONFIG) private readonly config: Config,
    private readonly tokenChecks: TokenChecks,
  ) {}

  get status(): NodeStatus {
    const status = this.open.status();
    const { unreadiness } = this.open.node;
    return { ...status, version: versions.version, unreadiness, ...this.tokenChecks.of(status) };
  }

  /** What the autopilot of this node would do now about members that have failed. */
  get autopilot(): AutopilotStatus {
    const plan = this.open.node.autopilot?.plan() ?? null;
    const mode = this.config.autopilot?.dryRun === true ? 'dry-run' : 'on';
    return {
      mode: this.config.autopilot === null ? 'off' : mode,
      plan: plan && { remove: plan.remove, keep: [...plan.keep] },
    };
  }

  /** @throws HttpError 503 with the reason if this node cannot serve requests. */
  checkReady(): void {
    const { node, stopped } = this.open;
    const reason = stopped.aborted ? `${this.config.id} is stopping.` : node.unreadiness;
    if (reason === null) return;
    throw new HttpError(503, errorBody('not-ready', reason, { retryable: true }));
  }
}
