import { type Fence, maxTxnOperations, type TxnAnswer, type TxnRequest } from '@quorate/contract';
import { reject } from '../arguments/check-options.js';
import { QuorateError } from '../error.js';

/**
 * Runs neither branch if the fence is lost. The store knows a fence only as a condition, which would select `else`.
 * @throws QuorateError `lock-lost`, or `invalid-argument` if the fence cannot be checked atomically
 */
export async function runFenced(
  request: TxnRequest,
  fence: Fence,
  send: (request: TxnRequest) => Promise<TxnAnswer>,
): Promise<TxnAnswer> {
  const whileHeld = async (then?: TxnRequest['then']) => {
    const answer = await send({ if: [fence], then });
    if (answer.succeeded) return answer;
    const message = `The lock '${fence.lock}' is not held with this token. Nothing was changed. Stop the work that needs it.`;
    throw new QuorateError('lock-lost', message, { status: 409 });
  };
  const conditions = request.if ?? [];
  if (conditions.length === 0) return whileHeld(request.then);
  const isFull = conditions.length === maxTxnOperations;
  if (isFull || request.else?.some(({ type }) => type !== 'get')) {
    reject(
      `txn cannot fence a transaction with ${isFull ? `${maxTxnOperations} conditions` : 'an else that writes'}. Split it into two transactions.`,
    );
  }
  const answer = await send({ ...request, if: [...conditions, fence] });
  // A lost grant never returns. So if the fence holds now, another condition was false.
  if (!answer.succeeded) await whileHeld();
  return answer;
}
