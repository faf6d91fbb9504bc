import { Module } from '@nestjs/common';
import { ClusterController } from './cluster.controller.js';
import { ClusterService } from './cluster.service.js';
import { JoinService } from './join.service.js';
import { LeadershipController } from './leadership.controller.js';
import { MembershipController } from './membership.controller.js';
import { TokenChecks } from './token-checks.js';

@Module({
  controllers: [ClusterController, MembershipController, LeadershipController],
  providers: [ClusterService, JoinService, TokenChecks],
  exports: [ClusterService],
})
export class ClusterModule {}
