import { QuorateError } from '@quorate/client';
import { expect, test } from 'vitest';
import { leading, member, status, three } from '../../../../test/fixtures.js';
import { observed } from '../../../../test/observed.js';
import { type Problem, problemOf } from '../../../api/failure.js';
import { type SentRequest, type MembershipRequest, progressOf } from './request.js';

const removal: MembershipRequest = { kind: 'change', changes: [{ type: 'remove', id: 'n3' }] };
const without = three.slice(0, 2);
const seeing = (changes: Parameters<typeof leading>[1]) =>
  observed({ n1: { words: leading('n1', changes) } });

/** Given when configuration 5 was in force. */
function sent(request: MembershipRequest, answer: Partial<SentRequest> = {}): SentRequest {
  const open = { answered: false, written: null, problem: null };
  return { key: 1, request, since: 5, ...open, ...answer };
}

const problem = (outcome: Problem['outcome']): Problem =>
  problemOf(new QuorateError('deadline', 'no answer', { outcome, retryable: true }), 'change');

test('a change is requested until the leader has it in its log', () => {
  expect(progressOf(sent(removal), observed())).toEqual({ at: 'requested' });
});

test("a change is accepted while it is in the leader's log and not committed", () => {
  const view = seeing({ members: without, configurationIndex: 11, configurationCommitted: false });
  expect(progressOf(sent(removal), view)).toEqual({ at: 'accepted', index: 11 });
});

test('a change is only accepted while two configurations are in force', () => {
  const members = [...without, member('n4')];
  const changes = [
    { type: 'add', id: 'n4', address: 'a' },
    { type: 'promote', id: 'n4' },
    { type: 'remove', id: 'n3' },
  ] as const;
  const view = seeing({ members, outgoing: three, configurationIndex: 11 });
  const request = sent({ kind: 'change', changes });
  expect(progressOf(request, view)).toEqual({ at: 'accepted', index: 11 });
});

test('a change of somebody else is not taken for this one, nor what was so before', () => {
  const members = [...three, member('n4', 'learner')];
  const view = seeing({ members, configurationIndex: 11, configurationCommitted: false });
  expect(progressOf(sent(removal), view)).toEqual({ at: 'requested' });
  const before = seeing({ members: without, configurationIndex: 5 });
  expect(progressOf(sent(removal), before)).toEqual({ at: 'requested' });
});

test('a committed change counts the members that know it', () => {
  const told = { members: without, configurationIndex: 11 };
  const view = observed({
    n1: { words: leading('n1', told) },
    n2: { words: status('n2', { ...told, configurationCommitted: false }) },
  });
  const committed = { at: 'committed', index: 11, known: 1, of: 2 };
  expect(progressOf(sent(removal, { written: { index: 11, term: 3 } }), view)).toEqual(committed);
  expect(progressOf(sent(removal), view)).toEqual(committed);
});

test('a refusal is final, but without an answer the nodes’ reports decide', () => {
  const view = seeing({ members: without, configurationIndex: 11 });
  const progress = (outcome: Problem['outcome'], seen = view) =>
    progressOf(sent(removal, { answered: true, problem: problem(outcome) }), seen).at;
  expect(progress('not-applied')).toBe('failed');
  expect(progress('unknown')).toBe('committed');
  expect(progress('unknown', observed())).toBe('failed');
});

test('leadership is handed over once a quorum follows the other', () => {
  const request = sent({ kind: 'transfer', to: 'n2' });
  expect(progressOf(request, observed())).toEqual({ at: 'requested' });
  const leader = { id: 'n2', address: 'a', url: null };
  const view = observed({
    n1: { words: status('n1', { term: 4, leader }) },
    n2: { words: leading('n2', { term: 4 }) },
    n3: { words: status('n3', { term: 4, leader }) },
  });
  expect(progressOf(request, view)).toEqual({ at: 'handed-over' });
});

test('a finished transfer stays done when another node leads later', () => {
  const finished = sent({ kind: 'transfer', to: 'n2' }, { answered: true });
  expect(progressOf(finished, observed())).toEqual({ at: 'handed-over' });
});
