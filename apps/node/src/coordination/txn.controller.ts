import { Body, Controller, Headers, Post, Query, Req, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import {
  maxBatchBytes,
  maxTxnOperations,
  TxnAnswer,
  TxnRequest,
  WriteQuery,
} from '@quorate/contract';
import { Log } from '@quorate/embed/internals';
import {
  hasWritten,
  KvService,
  type RequestHeaders,
  txnAnswer,
  writeOptions,
} from '@quorate/services';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { Audit } from '../access/audit.js';
import { httpErrorOf } from '../http-error-of.js';
import { jsonBody } from '../http/bodies/json-body.js';
import { Endpoint } from '../http/endpoint.js';
import { LargeAnswers } from '../http/large-answers.js';
import { endIfSlow, withMemory } from '../http/request-memory.js';
import { ApiRepeatable } from '../kv/descriptions.js';

@ApiTags('transactions')
@Controller('txn')
export class TxnController {
  #hasWarned = false;

  constructor(
    private readonly kv: KvService,
    private readonly answers: LargeAnswers,
    private readonly audit: Audit,
    private readonly log: Log,
  ) {}

  @Post()
  @Endpoint({
    summary: 'Check, read and change several keys at one index. A write needs the role writer',
    role: 'reader',
    limited: 'checked',
    body: jsonBody({ maxBytes: maxBatchBytes, maxValues: 40 * maxTxnOperations }),
    answer: TxnAnswer,
    errors: [404, 507],
  })
  @ApiRepeatable()
  async transact(
    @Body({ schema: TxnRequest }) txn: TxnRequest,
    @Query({ schema: WriteQuery }) query: WriteQuery,
    @Headers() headers: RequestHeaders,
    @Req() request: FastifyRequest,
    @Res() reply: FastifyReply,
  ): Promise<void> {
    const checkWriter = this.audit.writerCheck(request);
    const operations = [{ type: 'txn', ...txn } as const];
    let done;
    try {
      done = await this.kv.transact(
        txn,
        withMemory(request, writeOptions(query, headers)),
        checkWriter,
      );
    } catch (error) {
      const { status, body } = httpErrorOf(error);
      this.audit.recordRemovals(request, operations, [{ status, error: body }]);
      throw error;
    }
    this.audit.recordRemovals(request, operations, [done]);
    this.#warnOfCondition(headers);
    const answer = { valueBytes: done.bytes, encode: () => JSON.stringify(txnAnswer(done)) };
    if (hasWritten(done)) return this.answers.sendWritten(reply, answer);
    await this.answers.send(reply, answer);
    endIfSlow(reply);
  }

  /** A transaction with writes is refused for these headers. One that only reads has always been accepted. */
  #warnOfCondition(headers: RequestHeaders): void {
    if (this.#hasWarned || (headers['if-match'] ?? headers['if-none-match']) === undefined) return;
    this.#hasWarned = true;
    this.log.warn(
      "a client has sent If-Match or If-None-Match to POST /txn, which ignores them. Conditions belong in the field 'if'",
    );
  }
}
