import type { TxnResult } from '@quorate/contract';
import type { FastifyReply } from 'fastify';
import { expect, test } from 'vitest';
import { LargeAnswers } from '../http/large-answers.js';
import { sendTxnAnswer } from './send-txn-answer.js';

test.each<[TxnResult, number, string]>([
  [{ type: 'get', found: null }, 429, 'not-applied'],
  [{ type: 'set' }, 503, 'unknown'],
])(
  'without memory for its answer, a transaction with %j gets %i and the outcome %s',
  async (result, status, outcome) => {
    const done = { index: 2, term: 1, succeeded: true, results: [result], bytes: 1_000_000 };
    const sent = sendTxnAnswer(new LargeAnswers(-1), { raw: {} } as FastifyReply, done);
    await expect(sent).rejects.toMatchObject({ status, body: { outcome } });
  },
);
