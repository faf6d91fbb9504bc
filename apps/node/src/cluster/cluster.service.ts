import { Inject, Injectable } from '@nestjs/common';
import type { ElectionStarted, NodeStatus } from '@quorate/contract';
import { errorBody, HttpError } from '@quorate/http';
import { type CallOptions, RaftError } from '@quorate/raft';
import type { Config } from '../config/config.js';
import { CONFIG } from '../config/config.module.js';
import { KvStateMachine } from '@quorate/kv';
import { nodeStatus } from '@quorate/observe';
import { PeerTransport } from '../peers/peer-transport.js';
import { RaftService } from '@quorate/nest';
import { askLeaderToTransfer } from './ask-leader.js';

/** Status and leadership of this node. */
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
    const { isUnprotected } = this.config;
    return { ...nodeStatus(this.raft.node.status, this.machine.size, faults), isUnprotected };
  }

  /** @throws RaftError `already-bootstrapped` */
  async bootstrap(): Promise<NodeStatus> {
    await this.raft.node.bootstrap();
    return this.status;
  }

  /**
   * Resolves when another node leads, with the status of the previous leader.
   * @param authorization header of the client, for a request to the leader
   */
  async transfer(
    to: string | undefined,
    { forward }: CallOptions,
    authorization: string | undefined,
  ): Promise<NodeStatus> {
    try {
      await this.raft.node.transferLeadership(to);
    } catch (error) {
      const leadsElsewhere = error instanceof RaftError && error.code === 'not-leader';
      if (forward !== true || !leadsElsewhere) throw error;
      return askLeaderToTransfer(error, {
        clusterId: this.raft.node.status.clusterId,
        to,
        authorization,
      });
    }
    return this.status;
  }

  /** @throws RaftError `not-a-voter` */
  async elect(): Promise<ElectionStarted> {
    return { term: await this.raft.node.campaign() };
  }

  /** @throws HttpError 503 with the reason if this node cannot serve requests. */
  checkReady(): void {
    const reason = this.raft.unreadiness;
    if (reason === null) return;
    throw new HttpError(503, errorBody('not-ready', reason, { retryable: true }));
  }
}
