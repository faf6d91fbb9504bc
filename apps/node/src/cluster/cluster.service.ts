import { Inject, Injectable } from '@nestjs/common';
import type { AutopilotStatus, NodeStatus } from '@quorate/contract';
import type { Config } from '@quorate/embed/internals';
import { errorBody, HttpError } from '@quorate/http';
import { CONFIG } from '../config/config.module.js';
import { KvStateMachine } from '@quorate/kv';
import { nodeStatus } from '@quorate/observe';
import { PeerTransport } from '../peers/peer-transport.js';
import { RaftService } from '@quorate/nest';

/** Status and readiness of this node. */
@Injectable()
export class ClusterService {
  constructor(
    @Inject(RaftService) private readonly raft: RaftService,
    private readonly machine: KvStateMachine,
    private readonly peers: PeerTransport,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  get status(): NodeStatus {
    const faults = this.peers.faults?.list() ?? null;
    const { isUnprotected, isPeerPortOpen } = this.config;
    const { status } = this.raft.node;
    return {
      ...nodeStatus(status, this.machine.size, faults),
      firstClusterId: status.firstClusterId ?? null,
      isUnprotected,
      isPeerPortOpen,
      quota: this.machine.quota,
    };
  }

  /** What the autopilot of this node would do now about members that have failed. */
  get autopilot(): AutopilotStatus {
    const plan = this.raft.node.autopilot?.plan() ?? null;
    const mode = this.config.autopilot?.dryRun === true ? 'dry-run' : 'on';
    return {
      mode: this.config.autopilot === null ? 'off' : mode,
      plan: plan && { remove: plan.remove, keep: [...plan.keep] },
    };
  }

  /** @throws HttpError 503 with the reason if this node cannot serve requests. */
  checkReady(): void {
    const reason = this.raft.unreadiness;
    if (reason === null) return;
    throw new HttpError(503, errorBody('not-ready', reason, { retryable: true }));
  }
}
