import type { CanActivate, ExecutionContext } from '@nestjs/common';
import { clusterHeader } from '@quorate/contract';
import { errorBody, HttpError } from '@quorate/http';
import type { RaftService } from '@quorate/nest';
import type { FastifyRequest } from 'fastify';

/** Refuses a request that names another cluster than that of this node, before anything is read or changed. */
export class ClusterGuard implements CanActivate {
  /** A node that has entries keeps its cluster, so later requests need no status. */
  #lastingId: string | undefined;

  constructor(private readonly raft: RaftService) {}

  canActivate(context: ExecutionContext): boolean {
    if (context.getType() === 'ws') return true;
    const named = context.switchToHttp().getRequest<FastifyRequest>().headers[clusterHeader];
    if (named === undefined || named === this.#lastingId) return true;
    const { id, clusterId, lastIndex } = this.raft.node.status;
    if (clusterId === null) {
      const message = `${id} belongs to no cluster yet. Nothing was changed. Use another node, or try again later.`;
      throw new HttpError(503, errorBody('not-bootstrapped', message, { retryable: true }));
    }
    if (lastIndex > 0) this.#lastingId = clusterId;
    if (named === clusterId) return true;
    const message = `${id} belongs to the cluster ${clusterId}, and the request is meant for another one. Nothing was changed. Use a node of that cluster.`;
    throw new HttpError(421, errorBody('wrong-cluster', message, { retryable: true }));
  }
}
