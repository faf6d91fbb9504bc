import { expect, it } from 'vitest';
import { errorBody, HttpError } from './http-error.js';
import { toHttpError } from './to-http-error.js';

it('toHttpError returns an HttpError unchanged', () => {
  const error = new HttpError(409, errorBody('conflict', 'It is taken.'));
  expect(toHttpError(error)).toBe(error);
});

it('an error of the web framework keeps its 4xx status', () => {
  const tooLarge = Object.assign(new Error('Request body is too large'), { statusCode: 413 });
  expect(toHttpError(tooLarge)).toMatchObject({
    status: 413,
    body: { code: 'payload-too-large', outcome: 'not-applied', retryable: false, leader: null },
  });
  const missing = Object.assign(new Error('Cannot GET /x'), { status: 404 });
  expect(toHttpError(missing)).toMatchObject({ status: 404, body: { code: 'not-found' } });
});

it('the answer to an unexpected error hides its message, and has the outcome `unknown`', () => {
  const error = toHttpError(new TypeError('secret'));
  expect(error).toMatchObject({ status: 500, body: { code: 'internal', outcome: 'unknown' } });
  expect(JSON.stringify(error.body)).not.toContain('secret');
  expect(error.cause).toBeInstanceOf(TypeError);
  expect(toHttpError(undefined).status).toBe(500);
});
