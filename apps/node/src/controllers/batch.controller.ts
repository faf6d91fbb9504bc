import { Body, Controller, Delete, Param, Post, Query, Req, Res } from '@nestjs/common';
import { ApiNoContentResponse, ApiTags } from '@nestjs/swagger';
import {
  type BatchRequest,
  maxBatchBytes,
  maxBatchOperations,
  type ReadQuery,
  type SessionOpened,
  type SessionPath,
  type SessionQuery,
  type WriteQuery,
} from '@quorate/contract';
import { BatchService } from '@quorate/services';
import { routes } from '@quorate/services/routes';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { Audit } from '../access/audit.js';
import { withCaller } from '../access/caller.js';
import { jsonBody } from '../http/bodies.js';
import { clusterErrors, Endpoint } from '../http/endpoint.js';
import { LargeResponses, sendBatchAnswer } from '../http/large-responses.js';
import { withMemory } from '../http/request-memory.js';

@ApiTags('batches')
@Controller()
export class BatchController {
  constructor(
    private readonly batches: BatchService,
    private readonly answers: LargeResponses,
    private readonly audit: Audit,
  ) {}

  @Post('batch')
  @Endpoint(routes.runBatch, 'Run a batch of operations. Writes require the writer role', {
    body: jsonBody({ maxBytes: maxBatchBytes, maxValues: 20 * maxBatchOperations }),
  })
  async runBatch(
    @Body({ schema: routes.runBatch.body }) { operations }: BatchRequest,
    @Query({ schema: routes.runBatch.query }) query: ReadQuery,
    @Req() request: FastifyRequest,
    @Res() reply: FastifyReply,
  ): Promise<void> {
    const checkWriter = this.audit.writerCheck(request);
    const outcomes = await this.batches.run(operations, withMemory(request, query), checkWriter);
    this.audit.recordRemovals(request, operations, outcomes);
    await sendBatchAnswer(this.answers, reply, outcomes);
  }

  @Post('sessions')
  @Endpoint(routes.openSession, 'Open a client session, which makes batch writes safe to retry', {
    errors: clusterErrors,
  })
  openSession(
    @Query({ schema: routes.openSession.query }) query: SessionQuery,
    @Req() request: FastifyRequest,
  ): Promise<SessionOpened> {
    return this.batches.openSession(withCaller(request, query));
  }

  @Delete('sessions/:id')
  @Endpoint(routes.closeSession, 'Close a client session', {
    answer: ApiNoContentResponse({ description: 'The session no longer exists.' }),
    errors: clusterErrors,
  })
  closeSession(
    @Param({ schema: routes.closeSession.params }) { id }: SessionPath,
    @Query({ schema: routes.closeSession.query }) query: WriteQuery,
    @Req() request: FastifyRequest,
  ): Promise<void> {
    return this.batches.closeSession(id, withCaller(request, query));
  }
}
