import Fastify from 'fastify';
import { expect, test } from 'vitest';
import { LargeAnswers, SMALL_ANSWER_BYTES } from '../http/large-answers.js';
import { BatchAnswers } from './batch-answers.js';

test('a node without memory for a large answer refuses its reads, and still reports its writes', async () => {
  const answers = new BatchAnswers(new LargeAnswers(-1));
  const large = { value: new Uint8Array(1_000_000), index: 1, createdIndex: 1, version: 1 };
  const written = { index: 2, term: 1 };
  await using server = Fastify();
  server.get('/', (_request, reply) => answers.send(reply, [large, written]));
  expect((await server.inject('/')).json()).toMatchObject({ results: [{ status: 429 }, written] });
});

test('a node without memory for a large answer has room only for a small one', () => {
  expect(new BatchAnswers(new LargeAnswers(-1)).roomBytes).toBe(SMALL_ANSWER_BYTES);
});
