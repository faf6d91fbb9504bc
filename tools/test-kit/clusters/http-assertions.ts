import { ErrorBody } from '@quorate/contract';
import { expect } from 'vitest';

/** Asserts that a request failed with this status and code, and returns the error. */
export async function failure(
  answer: Response | Promise<Response>,
  status: number,
  code?: string,
): Promise<ErrorBody> {
  const response = await answer;
  const text = await response.text();
  expect(response.status, text).toBe(status);
  const body = ErrorBody.strict().parse(JSON.parse(text));
  if (code !== undefined) expect(body.code).toBe(code);
  return body;
}

/** Asserts that a request succeeded, and returns its JSON. */
export async function success<T>(answer: Response | Promise<Response>): Promise<T> {
  const response = await answer;
  const text = await response.text();
  expect(response.status, text).toBe(200);
  return JSON.parse(text) as T;
}
