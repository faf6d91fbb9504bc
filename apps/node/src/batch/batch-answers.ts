import { Injectable } from '@nestjs/common';
import { HttpError } from '@quorate/http';
import { batchAnswer, leftOut, type Outcome, valueBytesOf } from '@quorate/kv';
import type { FastifyReply } from 'fastify';
import { LargeAnswers, SMALL_ANSWER_BYTES } from '../http/large-answers.js';

/** Sends the answers to batches, within the limits on time and memory for large answers. */
@Injectable()
export class BatchAnswers {
  constructor(private readonly large: LargeAnswers) {}

  async send(reply: FastifyReply, outcomes: readonly Outcome[]): Promise<void> {
    if (valueBytesOf(outcomes) <= SMALL_ANSWER_BYTES) {
      void reply.send(batchAnswer(outcomes));
      return;
    }
    try {
      await this.large.sendJson(reply, () => Buffer.from(JSON.stringify(batchAnswer(outcomes))));
    } catch (error) {
      if (!(error instanceof HttpError)) throw error;
      // The writes are already applied, so only the reads may be refused.
      const refusal = { status: error.status, error: error.body };
      void reply.send(batchAnswer(outcomes.map((one) => leftOut(one, refusal))));
    }
  }
}
