import { type CanActivate, type ExecutionContext, Injectable } from '@nestjs/common';
import { clusterHeader } from '@quorate/contract';
import { errorBody, HttpError } from '@quorate/http';
import { RaftService } from '@quorate/nest';
import type { FastifyRequest } from 'fastify';

/** Refuses a request that names another cluster than that of this node, before anything is read or changed. */
@Injectable()
export class ClusterGuard implements CanActivate {
  /** A node that has entries keeps its cluster, so later requests need no status. */
  #lastingId: string | undefined;

  constructor(private readonly raft: RaftService) {}

  canActivate(context: ExecutionContext): boolean {
    if (context.getType() === 'ws') return true;
    this.check(context.getArgByIndex<FastifyRequest>(0).headers[clusterHeader]);
    return true;
  }

  /** @throws HttpError 421, 503 */
  check(named: unknown): void {
    if (named === undefined || named === this.#lastingId) return;
    const { id, clusterId, lastIndex } = this.raft.node.status;
    if (clusterId === null) {
      const message = `${id} belongs to no cluster yet. Nothing was changed. Use another node, or try again later.`;
      throw new HttpError(503, errorBody('not-bootstrapped', message, { retryable: true }));
    }
    if (lastIndex > 0) this.#lastingId = clusterId;
    if (named === clusterId) return;
    const message = `${id} belongs to the cluster ${clusterId}, and the request is meant for another one. Nothing was changed. Use a node of that cluster.`;
    throw new HttpError(421, errorBody('wrong-cluster', message, { retryable: true }));
  }
}
