import { expect, test } from 'vitest';
import { de } from '../i18n/de.js';
import { en } from '../i18n/en.js';
import { type RequestKind, problemOf, RequestFailure } from './failure.js';

test('an error says whether the change may have taken effect, and what to do', () => {
  const body = { code: 'no-leader', message: 'No leader', retryable: true, leader: null };
  const said = (outcome: 'unknown' | 'not-applied', asked: RequestKind) =>
    en.failure.explain(problemOf(new RequestFailure(503, { ...body, outcome }), asked));
  expect(said('not-applied', 'change')).toBe('No leader. Nothing was changed. Try again.');
  expect(said('unknown', 'change')).toBe(
    'No leader. This may have taken effect. Check before retrying.',
  );
  expect(said('unknown', 'read')).toBe('No leader. Try again.');
});

test("an error does not repeat what the node's message already says", () => {
  const message = 'n3 knows no leader. Try again. Nothing was changed.';
  const body = { code: 'no-leader', message, retryable: true, leader: null } as const;
  const refusal = new RequestFailure(503, { ...body, outcome: 'not-applied' });
  expect(en.failure.explain(problemOf(refusal, 'change'))).toBe(message);
});

test("this page's own trouble says nothing of what it never asked for", () => {
  expect(en.failure.explain(problemOf(new Error('n9 was started'), 'change'))).toBe(
    'n9 was started.',
  );
});

test('the error for an unreachable node contains its address, in every language', () => {
  const message = 'n1 cannot be reached at http://localhost:8000.';
  const body = { code: 'unreachable', message, outcome: 'unknown', retryable: true } as const;
  const failure = new RequestFailure(
    null,
    { ...body, leader: null },
    { unreached: 'http://localhost:8000' },
  );
  for (const { failure: words } of [en, de]) {
    expect(words.explain(problemOf(failure, 'read'))).toContain('http://localhost:8000');
  }
});
