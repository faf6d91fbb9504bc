import { Body, Controller, Delete, Get, Param, Post, Query } from '@nestjs/common';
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
import { ClusterService } from '../cluster/cluster.service.js';
import { JoinService } from '../cluster/join.service.js';
import { clusterErrors, Endpoint } from '../http/endpoint.js';
import { Context, type HttpContext } from '../http/http-context.js';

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
  listMembers(): MemberList {
    const { members, outgoing, configurationIndex, configurationCommitted } = this.cluster.status;
    return { members, outgoing, configurationIndex, configurationCommitted };
  }

  @Post('join')
  @Endpoint(routes.join, 'Join a node to the cluster', { errors })
  join(
    @Context() context: HttpContext,
    @Query({ schema: routes.join.query }) query: JoinQuery,
  ): Promise<MembersChanged> {
    return this.joining.join(context, query);
  }

  @Get('join')
  @Endpoint(routes.joinByGet, 'Join a node to the cluster', { errors })
  joinByGet(
    @Context() context: HttpContext,
    @Query({ schema: routes.joinByGet.query }) query: JoinQuery,
  ): Promise<MembersChanged> {
    return this.join(context, query);
  }

  @Post('probe')
  @Endpoint(routes.probe, 'Identify the node at a peer address', { errors: [422, 503, 504] })
  probe(@Body({ schema: routes.probe.body }) body: ProbeRequest): Promise<Probed> {
    return this.membership.probe(body);
  }

  @Post('members/changes')
  @Endpoint(routes.changeMembers, 'Apply several membership changes atomically', { errors })
  changeMembers(
    @Context() context: HttpContext,
    @Body({ schema: routes.changeMembers.body }) body: MemberChanges,
    @Query({ schema: routes.changeMembers.query }) query: WriteQuery,
  ): Promise<MembersChanged> {
    return this.membership.change(context, body, query);
  }

  @Delete('members/:id')
  @Endpoint(routes.removeMember, 'Remove a member', { errors })
  removeMember(
    @Context() context: HttpContext,
    @Param('id') id: string,
    @Query({ schema: routes.removeMember.query }) query: WriteQuery,
  ): Promise<Written> {
    return this.membership.change(context, { changes: [{ type: 'remove', id }] }, query);
  }

  @Post('members/:id/promote')
  @Endpoint(routes.promoteMember, 'Promote a learner to voter', { errors })
  promoteMember(
    @Context() context: HttpContext,
    @Param('id') id: string,
    @Query({ schema: routes.promoteMember.query }) query: WriteQuery,
  ): Promise<Written> {
    return this.membership.change(context, { changes: [{ type: 'promote', id }] }, query);
  }

  @Post('members/:id/demote')
  @Endpoint(routes.demoteMember, 'Demote a voter to learner', { errors })
  demoteMember(
    @Context() context: HttpContext,
    @Param('id') id: string,
    @Query({ schema: routes.demoteMember.query }) query: WriteQuery,
  ): Promise<Written> {
    return this.membership.change(context, { changes: [{ type: 'demote', id }] }, query);
  }

  @Get('autopilot')
  @Endpoint(routes.getAutopilot, 'Read what the autopilot would do about failed members')
  getAutopilot(): AutopilotStatus {
    return this.cluster.autopilot;
  }
}
