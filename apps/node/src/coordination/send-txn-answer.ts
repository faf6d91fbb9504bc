import type { TxnAnswer } from '@quorate/contract';
import { HttpError } from '@quorate/http';
import { txnAnswer } from '@quorate/kv';
import type { FastifyReply } from 'fastify';
import { type LargeAnswers, SMALL_ANSWER_BYTES } from '../http/large-answers.js';

/** @throws HttpError 429, or 503 after a write, if the answer is large and clients have too much unread data */
export async function sendTxnAnswer(
  answers: LargeAnswers,
  reply: FastifyReply,
  done: TxnAnswer & { readonly bytes: number },
): Promise<void> {
  if (done.bytes <= SMALL_ANSWER_BYTES) return void reply.send(txnAnswer(done));
  try {
    await answers.sendJson(reply, () => Buffer.from(JSON.stringify(txnAnswer(done))));
  } catch (error) {
    const hasWritten = done.results.some(({ type }) => type !== 'get');
    if (!(error instanceof HttpError && hasWritten)) throw error;
    const message = `The transaction ran at index ${done.index}, but this node has no room for its answer. Send it again only if it has an idempotency key.`;
    // Clients take 429 to mean that nothing happened, and send the request again.
    throw new HttpError(503, { ...error.body, message, outcome: 'unknown' });
  }
}
