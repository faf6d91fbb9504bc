import { Body, Controller, Delete, Get, Param, Post, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type {
  AutopilotStatus,
  JoinQuery,
  MemberChanges,
  MemberList,
  MembersChanged,
  Probed,
  ProbeRequest,
  WriteQuery,
  Written,
} from '@quorate/contract';
import { MembershipService } from '@quorate/services';
import { routes } from '@quorate/services/routes';
import type { FastifyReply } from 'fastify';
import { ClusterService } from '../cluster/cluster.service.js';
import { JoinService } from '../cluster/join.service.js';
import { formBody } from '../http/bodies.js';
import { disconnectSignal } from '../http/disconnect-signal.js';
import { clusterErrors, Endpoint, WithoutQuery } from '../http/endpoint.js';

const errors = [404, 422, ...clusterErrors] as const;

/** Changes the members of the cluster, and identifies a node before it is added. */
@ApiTags('members')
@Controller()
export class MembershipController {
  constructor(
    private readonly cluster: ClusterService,
    private readonly membership: MembershipService,
    private readonly joining: JoinService,
  ) {}

  @Get('members')
  @Endpoint(routes.listMembers, "List the members in this node's latest configuration")
  listMembers(@WithoutQuery() _query: unknown): MemberList {
    const { members, outgoing, configurationIndex, configurationCommitted } = this.cluster.status;
    return { members, outgoing, configurationIndex, configurationCommitted };
  }

  @Post('join')
  @Endpoint(routes.join, 'Join a node to the cluster', { body: formBody(), errors })
  join(
    @Query({ schema: routes.join.query }) query: JoinQuery,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<MembersChanged> {
    return this.joining.join(query, disconnectSignal(reply));
  }

  @Get('join')
  @Endpoint(routes.joinByGet, 'Join a node to the cluster', { body: formBody(), errors })
  joinByGet(
    @Query({ schema: routes.joinByGet.query }) query: JoinQuery,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<MembersChanged> {
    return this.join(query, reply);
  }

  @Post('probe')
  @Endpoint(routes.probe, 'Identify the node at a peer address', { errors: [422, 503, 504] })
  probe(
    @Body({ schema: routes.probe.body }) body: ProbeRequest,
    @WithoutQuery() _query: unknown,
  ): Promise<Probed> {
    return this.membership.probe(body);
  }

  @Post('members/changes')
  @Endpoint(routes.changeMembers, 'Apply several membership changes atomically', { errors })
  changeMembers(
    @Body({ schema: routes.changeMembers.body }) body: MemberChanges,
    @Query({ schema: routes.changeMembers.query }) query: WriteQuery,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<MembersChanged> {
    return this.membership.change(body, query, disconnectSignal(reply));
  }

  @Delete('members/:id')
  @Endpoint(routes.removeMember, 'Remove a member', { errors })
  removeMember(
    @Param('id') id: string,
    @Query({ schema: routes.removeMember.query }) query: WriteQuery,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<Written> {
    return this.membership.change(
      { changes: [{ type: 'remove', id }] },
      query,
      disconnectSignal(reply),
    );
  }

  @Post('members/:id/promote')
  @Endpoint(routes.promoteMember, 'Promote a learner to voter', { errors })
  promoteMember(
    @Param('id') id: string,
    @Query({ schema: routes.promoteMember.query }) query: WriteQuery,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<Written> {
    return this.membership.change(
      { changes: [{ type: 'promote', id }] },
      query,
      disconnectSignal(reply),
    );
  }

  @Post('members/:id/demote')
  @Endpoint(routes.demoteMember, 'Demote a voter to learner', { errors })
  demoteMember(
    @Param('id') id: string,
    @Query({ schema: routes.demoteMember.query }) query: WriteQuery,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<Written> {
    return this.membership.change(
      { changes: [{ type: 'demote', id }] },
      query,
      disconnectSignal(reply),
    );
  }

  @Get('autopilot')
  @Endpoint(routes.getAutopilot, 'Read what the autopilot would do about failed members')
  getAutopilot(@WithoutQuery() _query: unknown): AutopilotStatus {
    return this.cluster.autopilot;
  }
}
