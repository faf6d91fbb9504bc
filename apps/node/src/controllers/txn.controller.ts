import { Body, Controller, Post, Query, Req, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import {
  maxBatchBytes,
  maxTxnOperations,
  type TxnRequest,
  type WriteQuery,
} from '@quorate/contract';
import { hasWritten, KvService, txnAnswer } from '@quorate/services';
import { routes } from '@quorate/services/routes';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { Audit } from '../access/audit.js';
import { writeOptionsOf } from '../access/caller.js';
import { httpErrorOf } from '../http-error-of.js';
import { jsonBody } from '../http/bodies.js';
import { Endpoint } from '../http/endpoint.js';
import { LargeResponses } from '../http/large-responses.js';
import { endIfSlow, withMemory } from '../http/request-memory.js';
import { ApiRepeatable } from '../openapi/descriptions.js';

@ApiTags('transactions')
@Controller('txn')
export class TxnController {
  constructor(
    private readonly kv: KvService,
    private readonly answers: LargeResponses,
    private readonly audit: Audit,
  ) {}

  @Post()
  @Endpoint(routes.transact, 'Run an atomic transaction. Writes require the writer role', {
    body: jsonBody({ maxBytes: maxBatchBytes, maxValues: 40 * maxTxnOperations }),
    errors: [404, 507],
  })
  @ApiRepeatable()
  async transact(
    @Body({ schema: routes.transact.body }) txn: TxnRequest,
    @Query({ schema: routes.transact.query }) query: WriteQuery,
    @Req() request: FastifyRequest,
    @Res() reply: FastifyReply,
  ): Promise<void> {
    const checkWriter = this.audit.writerCheck(request);
    const operations = [{ type: 'txn', ...txn } as const];
    let done;
    try {
      const options = withMemory(request, writeOptionsOf(request, query));
      done = await this.kv.transact(txn, options, checkWriter);
    } catch (error) {
      const { status, body } = httpErrorOf(error);
      this.audit.recordRemovals(request, operations, [{ status, error: body }]);
      throw error;
    }
    this.audit.recordRemovals(request, operations, [done]);
    const answer = { valueBytes: done.bytes, encode: () => JSON.stringify(txnAnswer(done)) };
    if (hasWritten(done)) return this.answers.sendWritten(reply, answer);
    await this.answers.send(reply, answer);
    endIfSlow(reply);
  }
}
