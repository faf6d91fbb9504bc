import type { IncomingHttpHeaders } from 'node:http';
import { Controller, Headers, Post, Query } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import { ElectionStarted, NodeStatus, NoQuery, TransferQuery } from '@quorate/contract';
import { Certificates } from '@quorate/embed/internals';
import { LeadershipService } from '@quorate/services';
import { clusterErrors } from '../http/api-errors.js';
import { formBody } from '../http/bodies/form-body.js';
import { Endpoint } from '../http/endpoint.js';
import { askLeaderToTransfer } from './ask-leader.js';
import { ClusterService } from './cluster.service.js';

@ApiTags('leadership')
@Controller()
export class LeadershipController {
  constructor(
    private readonly leadership: LeadershipService,
    private readonly cluster: ClusterService,
    private readonly certificates: Certificates,
  ) {}

  @Post('bootstrap')
  @Endpoint({
    summary: 'Make this blank node the first member of a new cluster',
    role: 'operator',
    answer: NodeStatus,
    errors: clusterErrors,
  })
  bootstrap(@Query({ schema: NoQuery }) _query: NoQuery): Promise<NodeStatus> {
    return this.leadership.bootstrap();
  }

  @Post('leadership/transfer')
  @Endpoint({
    summary: 'Hand leadership to another voter',
    role: 'operator',
    body: formBody(),
    answer: NodeStatus,
    errors: [404, ...clusterErrors],
  })
  transferLeadership(
    @Query({ schema: TransferQuery }) query: TransferQuery,
    @Headers() { authorization }: IncomingHttpHeaders,
  ): Promise<NodeStatus> {
    const { clusterId } = this.cluster.status;
    const ca = this.certificates.peers?.pem.ca;
    return this.leadership.transfer(query, (refusal) =>
      askLeaderToTransfer(refusal, { clusterId, to: query.to, authorization, ca }),
    );
  }

  @Post('election')
  @Endpoint({
    summary: 'Let this node campaign, without waiting for the result',
    role: 'operator',
    answer: ElectionStarted,
    status: 202,
    errors: clusterErrors,
  })
  startElection(@Query({ schema: NoQuery }) _query: NoQuery): Promise<ElectionStarted> {
    return this.leadership.elect();
  }
}
