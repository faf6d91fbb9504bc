import type { Member, PeerConnection, RaftStatus } from '@quorate/raft';
import { expect, it } from 'vitest';
import { toleratedFailures } from './tolerated-failures.js';

const voter = (id: string) => ({ id, role: 'voter' }) as Member;
const learner = (id: string) => ({ id, role: 'learner' }) as Member;

/** The result at n1, which is connected to the given peers. */
function at(
  connected: string[],
  members: Member[],
  outgoing: Member[] | null = null,
  { isReady = true, lagging = [] as string[], rolledBack = [] as string[] } = {},
): number {
  const connections = ['n2', 'n3', 'n4', 'n5'].map(
    (id) => ({ id, connected: connected.includes(id) }) as PeerConnection,
  );
  const configuration = { members, outgoing, index: 1 } as RaftStatus['configuration'];
  return toleratedFailures({ id: 'n1', configuration, connections, lagging, rolledBack }, isReady);
}

const three = ['n1', 'n2', 'n3'].map(voter);

it('three connected voters tolerate one failure, and two tolerate none', () => {
  expect(at(['n2', 'n3'], three)).toBe(1);
  expect(at(['n2'], three)).toBe(0);
});

it('the number is negative when no majority is connected', () => {
  expect(at([], three)).toBe(-1);
});

it('learners do not count', () => {
  expect(at(['n2', 'n3'], [voter('n1'), learner('n2'), learner('n3')])).toBe(0);
});

it('during a change of several voters, the weaker group decides', () => {
  expect(at(['n2', 'n3'], three, ['n1', 'n4', 'n5'].map(voter))).toBe(-1);
});

it.each([{ isReady: false }, { lagging: ['n2'] }, { rolledBack: ['n3'] }])(
  'a voter that is not ready does not count: %o',
  (state) => {
    expect(at(['n2', 'n3'], three, null, state)).toBe(0);
  },
);
