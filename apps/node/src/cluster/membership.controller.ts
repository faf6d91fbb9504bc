import { Body, Controller, Delete, Get, Param, Post, Query } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import {
  AutopilotStatus,
  JoinQuery,
  MemberChanges,
  MemberList,
  NoQuery,
  Probed,
  ProbeRequest,
  WriteQuery,
  Written,
} from '@quorate/contract';
import { MembershipService } from '@quorate/services';
import { clusterErrors } from '../http/api-errors.js';
import { formBody } from '../http/bodies/form-body.js';
import { jsonBody } from '../http/bodies/json-body.js';
import { Endpoint } from '../http/endpoint.js';
import { ClusterService } from './cluster.service.js';
import { JoinService } from './join.service.js';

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
  @Endpoint({
    summary: "Read the latest configuration in this node's log",
    role: 'reader',
    limited: 'allowed',
    answer: MemberList,
  })
  listMembers(@Query({ schema: NoQuery }) _query: NoQuery): MemberList {
    const { members, outgoing, configurationIndex, configurationCommitted } = this.cluster.status;
    return { members, outgoing, configurationIndex, configurationCommitted };
  }

  @Post('join')
  @Endpoint({ summary: 'Add a node', role: 'operator', body: formBody(), answer: Written, errors })
  join(@Query({ schema: JoinQuery }) query: JoinQuery): Promise<Written> {
    return this.joining.join(query);
  }

  @Get('join')
  @Endpoint({ summary: 'Add a node', role: 'operator', body: formBody(), answer: Written, errors })
  joinByGet(@Query({ schema: JoinQuery }) query: JoinQuery): Promise<Written> {
    return this.join(query);
  }

  @Post('probe')
  @Endpoint({
    summary: 'Identify the node at a peer address',
    role: 'operator',
    body: jsonBody(),
    answer: Probed,
    errors: [422, 503, 504],
  })
  probe(
    @Body({ schema: ProbeRequest }) body: ProbeRequest,
    @Query({ schema: NoQuery }) _query: NoQuery,
  ): Promise<Probed> {
    return this.membership.probe(body);
  }

  @Post('members/changes')
  @Endpoint({
    summary: 'Make several changes, all or none',
    role: 'operator',
    body: jsonBody(),
    answer: Written,
    errors,
  })
  changeMembers(
    @Body({ schema: MemberChanges }) body: MemberChanges,
    @Query({ schema: WriteQuery }) query: WriteQuery,
  ): Promise<Written> {
    return this.membership.change(body, query);
  }

  @Delete('members/:id')
  @Endpoint({ summary: 'Remove a member', role: 'operator', answer: Written, errors })
  removeMember(
    @Param('id') id: string,
    @Query({ schema: WriteQuery }) query: WriteQuery,
  ): Promise<Written> {
    return this.membership.change({ changes: [{ type: 'remove', id }] }, query);
  }

  @Post('members/:id/promote')
  @Endpoint({ summary: 'Make a learner a voter', role: 'operator', answer: Written, errors })
  promoteMember(
    @Param('id') id: string,
    @Query({ schema: WriteQuery }) query: WriteQuery,
  ): Promise<Written> {
    return this.membership.change({ changes: [{ type: 'promote', id }] }, query);
  }

  @Post('members/:id/demote')
  @Endpoint({ summary: 'Make a voter a learner', role: 'operator', answer: Written, errors })
  demoteMember(
    @Param('id') id: string,
    @Query({ schema: WriteQuery }) query: WriteQuery,
  ): Promise<Written> {
    return this.membership.change({ changes: [{ type: 'demote', id }] }, query);
  }

  @Get('autopilot')
  @Endpoint({
    summary: 'Read what the autopilot would do about failed members',
    role: 'reader',
    limited: 'allowed',
    answer: AutopilotStatus,
  })
  getAutopilot(@Query({ schema: NoQuery }) _query: NoQuery): AutopilotStatus {
    return this.cluster.autopilot;
  }
}
