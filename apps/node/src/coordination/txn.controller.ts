import { Body, Controller, Headers, Post, Query, Req } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import {
  maxBatchBytes,
  maxTxnOperations,
  TxnAnswer,
  TxnRequest,
  WriteQuery,
} from '@quorate/contract';
import { KvService, type RequestHeaders, txnAnswer, writeOptions } from '@quorate/kv';
import type { FastifyRequest } from 'fastify';
import { Audit } from '../access/audit.js';
import { jsonBody } from '../http/bodies/json-body.js';
import { Endpoint } from '../http/endpoint.js';
import { httpErrorOf } from '../http/error-filter.js';
import { ApiRepeatable } from '../kv/descriptions.js';

@ApiTags('transactions')
@Controller('txn')
export class TxnController {
  constructor(
    private readonly kv: KvService,
    private readonly audit: Audit,
  ) {}

  @Post()
  @Endpoint({
    summary: 'Check, read and change several keys at one index. A write needs the role writer',
    role: 'reader',
    body: jsonBody({ maxBytes: maxBatchBytes, maxValues: 40 * maxTxnOperations }),
    answer: TxnAnswer,
    errors: [404],
  })
  @ApiRepeatable()
  async transact(
    @Body({ schema: TxnRequest }) txn: TxnRequest,
    @Query({ schema: WriteQuery }) query: WriteQuery,
    @Headers() headers: RequestHeaders,
    @Req() request: FastifyRequest,
  ): Promise<TxnAnswer> {
    const checkWriter = this.audit.writerCheck(request);
    const operations = [{ type: 'txn', ...txn } as const];
    try {
      const done = await this.kv.transact(txn, writeOptions(query, headers), checkWriter);
      this.audit.recordRemovals(request, operations, [done]);
      return txnAnswer(done);
    } catch (error) {
      const { status, body } = httpErrorOf(error);
      this.audit.recordRemovals(request, operations, [{ status, error: body }]);
      throw error;
    }
  }
}
