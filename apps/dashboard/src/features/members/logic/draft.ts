import type { Member, MemberChange } from '@quorate/contract';

/**
 * The planned role of a node. With `voter`, a new node gets its vote when it has caught up; with
 * `voter-now` at once.
 */
export type PlannedRole = 'voter' | 'voter-now' | 'learner' | 'out';

/** A node that is not a member and can join. */
export interface Candidate {
  readonly id: string;
  /** Where peers reach it, `host:port`. */
  readonly address: string;
}

/** The planned roles. Nodes that are not listed keep theirs. */
export type Draft = Readonly<Record<string, PlannedRole>>;

/** The changes that lead to the planned roles. */
export function changesOf(
  draft: Draft,
  members: readonly Member[],
  candidates: readonly Candidate[],
): MemberChange[] {
  return [
    ...candidates.flatMap(({ id, address }) => coming(id, address, draft[id] ?? 'out')),
    ...members.flatMap(({ id, role }) => staying(id, role, draft[id] ?? role)),
  ];
}

function coming(id: string, address: string, target: PlannedRole): MemberChange[] {
  switch (target) {
    case 'out':
      return [];
    case 'learner':
      return [{ type: 'add', id, address, learner: true }];
    case 'voter':
      return [{ type: 'add', id, address }];
    case 'voter-now':
      return [
        { type: 'add', id, address },
        { type: 'promote', id },
      ];
  }
}

function staying(id: string, role: Member['role'], target: PlannedRole): MemberChange[] {
  if (target === role) return [];
  if (target === 'out') return [{ type: 'remove', id }];
  return [{ type: target === 'learner' ? 'demote' : 'promote', id }];
}

/**
 * Whether old and new voters will decide together for a while: more than one voter comes or goes
 * (thesis §4.3).
 */
export function isJoint(changes: readonly MemberChange[], members: readonly Member[]): boolean {
  const voters = new Set(members.filter(({ role }) => role === 'voter').map(({ id }) => id));
  const differing = changes.filter(({ type, id }) => {
    if (type === 'promote') return !voters.has(id);
    return (type === 'demote' || type === 'remove') && voters.has(id);
  });
  return differing.length > 1;
}
