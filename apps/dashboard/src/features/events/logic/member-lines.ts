import { memberChanges } from '../../../history/timeline/memberships.js';
import type { Timeline } from '../../../history/timeline/timeline.js';
import { list, verb } from '../../../text/phrases.js';
import { type FeedLine, lineOf } from './line.js';

/** A learner that becomes a voter within this time has joined as a voter, ms. */
const catchUpMs = 60_000;

/** Changes of the members. A joint configuration and the one that ends it have the same members, and one line. */
export function memberLines({ memberships }: Timeline, until: number): FeedLine[] {
  const steps = memberships.flatMap((after, at) => {
    const before = memberships[at - 1];
    if (!before || after.t > until) return [];
    const changes = memberChanges(before, after);
    return Object.values(changes).flat().length === 0 ? [] : [{ before, after, ...changes }];
  });
  const isEndOfJoin = (at: number) => {
    const [first, second] = [steps[at - 1], steps[at]];
    if (!first || !second || second.after.t - first.after.t > catchUpMs) return false;
    return second.promoted.some((id) => first.added.includes(id));
  };
  return steps.flatMap((step, at) => {
    if (isEndOfJoin(at)) return [];
    const { after } = (isEndOfJoin(at + 1) ? steps[at + 1] : undefined) ?? step;
    const { added, promoted, demoted, removed } = memberChanges(step.before, after);
    const isVoter = (id: string) =>
      after.members.some((one) => one.id === id && one.role === 'voter');
    const text = [
      ...inRole(added.filter(isVoter), 'joined as', 'voter'),
      ...inRole(
        added.filter((id) => !isVoter(id)),
        'joined as',
        'learner',
      ),
      ...inRole(promoted, 'became', 'voter'),
      ...inRole(demoted, 'became', 'learner'),
      ...(removed.length === 0 ? [] : [`${list(removed)} ${verb(removed, 'was', 'were')} removed`]),
    ].join('; ');
    return lineOf([{ key: step.after.key, t: after.t, node: after.node }], 'members', text, [
      ...demoted,
      ...removed,
    ]);
  });
}

function inRole(ids: readonly string[], did: string, role: string): string[] {
  return ids.length === 0 ? [] : [`${list(ids)} ${did} ${verb(ids, `a ${role}`, `${role}s`)}`];
}
