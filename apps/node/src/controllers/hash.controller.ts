import { createHash } from 'node:crypto';
import { Controller, Get, Query } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import { type HashQuery, hashWaitMs, type StateHash } from '@quorate/contract';
import { RaftService } from '@quorate/nest';
import { scanState } from '@quorate/raft/internals';
import { routes } from '@quorate/services/routes';
import { withoutIdleTimeout } from '../http/connection.js';
import { Endpoint } from '../http/endpoint.js';
import { Context, type HttpContext } from '../http/http-context.js';

/** Hashes this node's state, so that a client can compare the replicas. */
@ApiTags('snapshots')
@Controller()
export class HashController {
  constructor(private readonly raft: RaftService) {}

  @Get('hash')
  @Endpoint(routes.getHash, "Hash this node's state at a log index", {
    rules: `The node waits up to ${hashWaitMs / 1000} seconds for the index. It writes no log entry or file.`,
    errors: [503],
  })
  async getHash(
    @Context() { request, signal }: HttpContext,
    @Query({ schema: routes.getHash.query }) { index }: HashQuery,
  ): Promise<StateHash> {
    const { node } = this.raft;
    const sha256 = createHash('sha256');
    const write = (chunk: Uint8Array) => void sha256.update(chunk);
    const scanning = scanState(node, { index, waitMs: hashWaitMs, signal, write });
    const result = await withoutIdleTimeout(request, scanning);
    const { id, incarnation } = node.status;
    return result === 'read'
      ? { id, incarnation, hash: sha256.digest('hex'), miss: null }
      : { id, incarnation, hash: null, miss: result };
  }
}
