import { HttpError } from '@quorate/http';
import { batchAnswer, leftOut, type Outcome, valueBytesOf } from '@quorate/kv';
import type { FastifyReply } from 'fastify';
import { LargeAnswers } from '../http/large-answers.js';

/** Up to this size of all values, an answer costs about as much as that for one large key. */
const SMALL_BYTES = 256 * 1024;

/** Sends the answers to batches, within the limits on time and memory for large answers. */
export class BatchAnswers {
  constructor(private readonly large = new LargeAnswers()) {}

  async send(reply: FastifyReply, outcomes: readonly Outcome[]): Promise<void> {
    if (valueBytesOf(outcomes) <= SMALL_BYTES) {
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
