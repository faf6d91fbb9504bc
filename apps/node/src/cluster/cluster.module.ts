import { Module } from '@nestjs/common';
import { LeadershipService, MembershipService } from '@quorate/admin';
import { Log } from '@quorate/embed/internals';
import { RaftService } from '@quorate/nest';
import { KvStateModule } from '../kv/kv.module.js';
import { PeersModule } from '../peers/peers.module.js';
import { ClusterController } from './cluster.controller.js';
import { ClusterService } from './cluster.service.js';
import { findPeer } from './find-peer.js';
import { JoinService } from './join.service.js';
import { LeadershipController } from './leadership.controller.js';
import { MembershipController } from './membership.controller.js';

const leadership = {
  provide: LeadershipService,
  inject: [RaftService, ClusterService],
  useFactory: (raft: RaftService, cluster: ClusterService) =>
    new LeadershipService(raft, () => cluster.status),
};

const membership = {
  provide: MembershipService,
  inject: [RaftService, Log],
  useFactory: (raft: RaftService, log: Log) =>
    new MembershipService(raft, (address) => findPeer(raft.node, address, log)),
};

@Module({
  imports: [KvStateModule, PeersModule],
  controllers: [ClusterController, MembershipController, LeadershipController],
  providers: [ClusterService, JoinService, leadership, membership],
  exports: [ClusterService],
})
export class ClusterModule {}
