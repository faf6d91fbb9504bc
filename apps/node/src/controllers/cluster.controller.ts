import { Controller, Get } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { Healthy, NodeStatus, NodeVersion } from '@quorate/contract';
import { RaftService } from '@quorate/nest';
import { routes } from '@quorate/services/routes';
import { ClusterService } from '../cluster/cluster.service.js';
import { clusterErrors, Endpoint } from '../http/endpoint.js';
import { versions } from '../version.js';

@ApiTags('node')
@Controller()
export class ClusterController {
  constructor(
    private readonly cluster: ClusterService,
    private readonly raft: RaftService,
  ) {}

  @Get('status')
  @Endpoint(routes.getStatus, "Read this node's status")
  getStatus(): NodeStatus {
    return this.cluster.status;
  }

  @Get('quorum')
  @Endpoint(routes.checkQuorum, 'Check that the cluster has a leader and a quorum', {
    rules: 'The node makes a linearizable read, which needs no key.',
    errors: clusterErrors,
  })
  async checkQuorum(): Promise<Healthy> {
    await this.raft.node.barrier();
    return { status: 'ok' };
  }

  @Get('version')
  @Endpoint(routes.getVersion, 'Read the versions of Quorate and Node.js')
  getVersion(): NodeVersion {
    return versions;
  }
}
