import { QuorateError } from '@quorate/client';
import { expect, test } from 'vitest';
import { type RequestKind, problemOf } from './failure.js';
import { causeText, failureText } from '../text/failure.js';

test('an error says whether the change may have taken effect, and what to do', () => {
  const details = { status: 503, retryable: true };
  const said = (outcome: 'unknown' | 'not-applied', asked: RequestKind) =>
    failureText(
      problemOf(new QuorateError('no-leader', 'No leader', { ...details, outcome }), asked),
    );
  expect(said('not-applied', 'change')).toBe('No leader. Nothing was changed. Try again.');
  expect(said('unknown', 'change')).toBe(
    'No leader. This may have taken effect. Check before retrying.',
  );
  expect(said('unknown', 'read')).toBe('No leader. Try again.');
});

test("an error does not repeat what the node's message already says", () => {
  const message = 'n3 knows no leader. Try again. Nothing was changed.';
  const refusal = new QuorateError('no-leader', message, { status: 503, retryable: true });
  expect(failureText(problemOf(refusal, 'change'))).toBe(message);
});

test('the error for a node that did not start has no doubt about its outcome', () => {
  const message = 'n1 did not start: port 8000 is in use.';
  const failure = new QuorateError('node-exited', message, { status: 500, outcome: 'unknown' });
  expect(failureText(problemOf(failure, 'change'))).toBe(message);
});

test('an error of the page itself says nothing about the outcome of a request', () => {
  expect(failureText(problemOf(new Error('n9 was started'), 'change'))).toBe('n9 was started.');
});

test('the error for an unreachable node contains its address', () => {
  const message = 'n1 cannot be reached at http://localhost:8000.';
  const failure = new QuorateError('unreachable', message, { url: 'http://localhost:8000' });
  expect(failureText(problemOf(failure, 'read'))).toContain('http://localhost:8000');
});

const unknownOutcomes = [
  'n1 got no response within 5000 ms: the request may have been applied, or may still be. Check before you send it again.',
  'n1 got no response within 5000 ms. A change may have been applied: check before you retry.',
  'n1 got no response within 5000 ms. The write may have been applied. Check before you retry.',
];

test.each(unknownOutcomes)('“%s” gets no second advice, and its cause has none', (message) => {
  const problem = problemOf(new QuorateError('timeout', message, { outcome: 'unknown' }), 'change');
  expect(failureText(problem)).toBe(message);
  expect(causeText(problem)).toBe('n1 got no response within 5000 ms.');
});
