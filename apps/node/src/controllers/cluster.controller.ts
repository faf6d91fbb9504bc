import { Controller, Get } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { NodeStatus, NodeVersion } from '@quorate/contract';
import { routes } from '@quorate/services/routes';
import { ClusterService } from '../cluster/cluster.service.js';
import { Endpoint, WithoutQuery } from '../http/endpoint.js';
import { versions } from '../version.js';

@ApiTags('node')
@Controller()
export class ClusterController {
  constructor(private readonly cluster: ClusterService) {}

  @Get('status')
  @Endpoint(routes.getStatus, "Read this node's status")
  getStatus(@WithoutQuery() _query: unknown): NodeStatus {
    return this.cluster.status;
  }

  @Get('version')
  @Endpoint(routes.getVersion, 'Read the versions of Quorate and Node.js')
  getVersion(@WithoutQuery() _query: unknown): NodeVersion {
    return versions;
  }
}
