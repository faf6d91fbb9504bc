import { Inject, Injectable } from '@nestjs/common';
import type { JoinQuery, MemberChange, MembersChanged } from '@quorate/contract';
import { badRequest, HttpError } from '@quorate/http';
import { RaftService } from '@quorate/nest';
import { RaftError } from '@quorate/raft';
import { formatAddress, parseAddress } from '@quorate/raft/internals';
import { MembershipService, raftHttpError, type RequestContext } from '@quorate/services';
import { isHost } from '@quorate/settings';

@Injectable()
export class JoinService {
  constructor(
    @Inject(RaftService) private readonly raft: RaftService,
    private readonly membership: MembershipService,
  ) {}

  /** Adds a member. A node without a cluster first creates one, but only if the new member can be reached. */
  async join(context: RequestContext, query: JoinQuery): Promise<MembersChanged> {
    const own = this.raft.node.status;
    const {
      nodeId: id,
      host = parseAddress(own.address)?.host ?? '127.0.0.1',
      raftPort,
      learner,
    } = query;
    if (!isHost(host)) throw badRequest(`host='${host}' is not a host name or IP address.`);
    const changes: MemberChange[] = [
      { type: 'add', id, address: formatAddress({ host, port: raftPort }), learner },
    ];
    try {
      return await this.membership.change(context, { changes }, query);
    } catch (error) {
      if (!(error instanceof RaftError && error.code === 'not-bootstrapped')) throw error;
    }
    await this.raft.bootstrapIfBlank();
    try {
      return await this.membership.change(context, { changes }, query);
    } catch (cause) {
      if (!(cause instanceof RaftError)) throw cause;
      // A part of the request is applied, whatever the outcome of the rest.
      const { status, body } = raftHttpError(cause);
      const message = `${own.id} has bootstrapped a cluster, which remains. The next step, adding ${id}, has failed: ${body.message}`;
      throw new HttpError(status, { ...body, message, outcome: 'unknown' }, { cause });
    }
  }
}
