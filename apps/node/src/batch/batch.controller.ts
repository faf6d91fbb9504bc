import { Body, Controller, Delete, Param, Post, Query, Req, Res } from '@nestjs/common';
import { ApiNoContentResponse, ApiTags } from '@nestjs/swagger';
import {
  BatchAnswer,
  BatchRequest,
  maxBatchBytes,
  maxBatchOperations,
  ReadQuery,
  SessionOpened,
  SessionPath,
  SessionQuery,
  WriteQuery,
} from '@quorate/contract';
import { BatchService } from '@quorate/services';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { Audit } from '../access/audit.js';
import { withCaller } from '../access/caller.js';
import { clusterErrors } from '../http/api-errors.js';
import { jsonBody } from '../http/bodies/json-body.js';
import { Endpoint } from '../http/endpoint.js';
import { LargeAnswers } from '../http/large-answers.js';
import { withMemory } from '../http/request-memory.js';
import { sendBatchAnswer } from './send-batch-answer.js';

@ApiTags('batches')
@Controller()
export class BatchController {
  constructor(
    private readonly batches: BatchService,
    private readonly answers: LargeAnswers,
    private readonly audit: Audit,
  ) {}

  @Post('batch')
  @Endpoint({
    summary: 'Read, write and remove many keys. Each write needs the role writer',
    role: 'reader',
    limited: 'checked',
    body: jsonBody({ maxBytes: maxBatchBytes, maxValues: 20 * maxBatchOperations }),
    answer: BatchAnswer,
  })
  async runBatch(
    @Body({ schema: BatchRequest }) { operations }: BatchRequest,
    @Query({ schema: ReadQuery }) query: ReadQuery,
    @Req() request: FastifyRequest,
    @Res() reply: FastifyReply,
  ): Promise<void> {
    const checkWriter = this.audit.writerCheck(request);
    const outcomes = await this.batches.run(operations, withMemory(request, query), checkWriter);
    this.audit.recordRemovals(request, operations, outcomes);
    await sendBatchAnswer(this.answers, reply, outcomes);
  }

  @Post('sessions')
  @Endpoint({
    summary: 'Open a session, in which the writes of a batch can be sent again',
    role: 'writer',
    limited: 'checked',
    answer: SessionOpened,
    errors: clusterErrors,
  })
  openSession(
    @Query({ schema: SessionQuery }) query: SessionQuery,
    @Req() request: FastifyRequest,
  ): Promise<SessionOpened> {
    return this.batches.openSession(withCaller(request, query));
  }

  @Delete('sessions/:id')
  @Endpoint({
    summary: 'Close a session',
    role: 'writer',
    limited: 'checked',
    status: 204,
    answer: ApiNoContentResponse({ description: 'The session no longer exists.' }),
    errors: clusterErrors,
  })
  closeSession(
    @Param({ schema: SessionPath }) { id }: SessionPath,
    @Query({ schema: WriteQuery }) query: WriteQuery,
    @Req() request: FastifyRequest,
  ): Promise<void> {
    return this.batches.closeSession(id, withCaller(request, query));
  }
}
