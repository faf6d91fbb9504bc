import { Injectable } from '@nestjs/common';
import { maxBatchBytes } from '@quorate/contract';
import { HttpError } from '@quorate/http';
import { batchAnswer, type Outcome, valueBytesOf } from '@quorate/kv';
import type { FastifyReply } from 'fastify';
import { LargeAnswers, SMALL_ANSWER_BYTES } from '../http/large-answers.js';

/** Sends the answers to batches, within the limits on time and memory for large answers. */
@Injectable()
export class BatchAnswers {
  constructor(private readonly large: LargeAnswers) {}

  /** What the values of an answer may take now. */
  get roomBytes(): number {
    return this.large.isFull ? SMALL_ANSWER_BYTES : maxBatchBytes;
  }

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
      void reply.send(batchAnswer(outcomes, SMALL_ANSWER_BYTES, refusal));
    }
  }
}
