import type { TxnResult } from '@quorate/contract';
import type { FastifyReply } from 'fastify';
import { expect, test } from 'vitest';
import { LargeAnswers } from '../http/large-answers.js';
import { sendTxnAnswer } from './send-txn-answer.js';

test.each<[TxnResult, string]>([
  [{ type: 'get', found: null }, 'not-applied'],
  [{ type: 'set' }, 'unknown'],
])(
  'without memory for its answer, a transaction with %j has the outcome %s',
  async (result, outcome) => {
    const done = { index: 2, term: 1, succeeded: true, results: [result], bytes: 1_000_000 };
    const sent = sendTxnAnswer(new LargeAnswers(-1), { raw: {} } as FastifyReply, done);
    await expect(sent).rejects.toMatchObject({ status: 429, body: { outcome } });
  },
);
