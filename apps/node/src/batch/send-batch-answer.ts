import { HttpError } from '@quorate/http';
import {
  batchAnswer,
  hasWritten,
  type Outcome,
  valueBytesOf,
  withoutReads,
} from '@quorate/services';
import type { FastifyReply } from 'fastify';
import type { UnencodedJson, LargeAnswers } from '../http/large-answers.js';
import { endIfSlow } from '../http/request-memory.js';

/** If the budget has no room for the answer, only its reads are refused. The writes are applied already. */
export async function sendBatchAnswer(
  answers: LargeAnswers,
  reply: FastifyReply,
  outcomes: readonly Outcome[],
): Promise<void> {
  try {
    await answers.send(reply, answerOf(outcomes));
  } catch (error) {
    if (!(error instanceof HttpError)) throw error;
    return answers.sendWritten(reply, answerOf(withoutReads(outcomes, error)));
  }
  if (!outcomes.some(hasWritten)) endIfSlow(reply);
}

function answerOf(outcomes: readonly Outcome[]): UnencodedJson {
  return {
    valueBytes: valueBytesOf(outcomes),
    encode: () => JSON.stringify(batchAnswer(outcomes)),
  };
}
