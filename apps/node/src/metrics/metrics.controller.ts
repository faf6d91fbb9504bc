import { Controller, Get, Header, Inject, Query, Req } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import { NoQuery } from '@quorate/contract';
import { Certificates, type Config, type OpenNode } from '@quorate/embed/internals';
import { KvStateMachine } from '@quorate/kv';
import { RaftService } from '@quorate/nest';
import type { FastifyRequest } from 'fastify';
import { ClusterService } from '../cluster/cluster.service.js';
import { CONFIG } from '../config/config.module.js';
import { OPEN_NODE } from '../host/host.module.js';
import { content, Endpoint } from '../http/endpoint.js';
import { WatchService } from '../watch/watch.service.js';
import { backupExposition } from './backup-exposition.js';
import { budgetExposition } from './budget-exposition.js';
import { certificateExposition } from './certificate-exposition.js';
import { coordinationExposition } from './coordination-exposition.js';
import { Exposition } from './exposition.js';
import { processExposition } from './process-exposition.js';
import { quotaExposition } from './quota-exposition.js';
import { raftExposition } from './raft-exposition.js';
import { RequestCounter } from './request-counter.js';
import { tokenExposition } from './token-exposition.js';
import { VolumeSpace } from './volume-space.js';
import { watchExposition } from './watch-exposition.js';

@ApiTags('node')
@Controller()
export class MetricsController {
  readonly #volume: VolumeSpace;

  constructor(
    @Inject(RaftService) private readonly raft: RaftService,
    private readonly cluster: ClusterService,
    private readonly machine: KvStateMachine,
    private readonly certificates: Certificates,
    private readonly requests: RequestCounter,
    private readonly watches: WatchService,
    @Inject(OPEN_NODE) private readonly open: OpenNode,
    @Inject(CONFIG) config: Config,
  ) {
    this.#volume = new VolumeSpace(config.volumeDir);
  }

  @Get('metrics')
  @Endpoint({
    summary: 'Read the metrics for Prometheus',
    role: 'reader',
    limited: 'allowed',
    answer: content('text/plain'),
  })
  @Header('content-type', Exposition.contentType)
  async getMetrics(
    @Query({ schema: NoQuery }) _query: NoQuery,
    @Req() request: FastifyRequest,
  ): Promise<string> {
    const space = await this.#volume.read();
    const { node } = this.raft;
    return [
      raftExposition(node, this.machine.size),
      coordinationExposition(this.machine, node.features),
      quotaExposition(this.machine, this.open.quota.bytes),
      backupExposition(this.machine),
      budgetExposition(request.server),
      processExposition(space),
      this.requests.exposition(),
      watchExposition(this.watches.hub),
      certificateExposition(this.certificates),
      tokenExposition(this.cluster.status),
    ].join('');
  }
}
