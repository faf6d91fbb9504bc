import { Controller, Get } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { Healthy } from '@quorate/contract';
import { routes } from '@quorate/services/routes';
import { ClusterService } from '../cluster/cluster.service.js';
import { ServesHealthChecks } from '../http/access.guard.js';
import { Endpoint } from '../http/endpoint.js';

@ApiTags('node')
@ServesHealthChecks(true)
@Controller('health')
export class HealthController {
  constructor(private readonly cluster: ClusterService) {}

  @Get('live')
  @Endpoint(routes.checkLive, 'Check liveness: the process responds')
  checkLive(): Healthy {
    return { status: 'ok' };
  }

  @Get('ready')
  @Endpoint(routes.checkReady, 'Check readiness: this node is serving and has caught up', {
    rules:
      'A node is ready if it has caught up, can connect to the leader, and is not awaiting promotion.',
    errors: [503],
  })
  checkReady(): Healthy {
    this.cluster.checkReady();
    return { status: 'ok' };
  }
}
