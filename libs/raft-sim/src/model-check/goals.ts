import type { CoreEvent } from '@quorate/raft';
import type { Scope } from './scope.js';
import type { Step } from './node-states.js';

const reports = (type: CoreEvent['type']) => (step: Step) =>
  step.output.events.some((event) => event.type === type);

const commitsAsLeader = ({ before, output }: Step, type: string) =>
  before.role === 'leader' && output.committed.some((entry) => entry.type === type);

/** What a bound is about. A search that takes no such step has checked nothing of it, and fails. */
export const goals = {
  'a commit in the last term': (step: Step, { terms }: Scope) =>
    step.after.term === terms + 1 && commitsAsLeader(step, 'noop'),
  'a committed write': (step: Step) => commitsAsLeader(step, 'command'),
  'a served read': ({ output }: Step) => output.answers.some(({ type }) => type === 'readable'),
  'overlapping read rounds': ({ action, sent }: Step) =>
    action.name === 'read-round' && sent.length > 0,
  'a truncated log': reports('log-truncated'),
  'a won pre-vote': ({ before, after }: Step) =>
    before.role === 'pre-candidate' && after.role === 'candidate',
  'an entry lost in a crash': ({ action, before, after }: Step) =>
    action.kind === 'crashes' && after.log.length < before.log.length,
  'an installed snapshot': ({ output }: Step) => output.restored.length > 0,
  'a finished transfer': ({ output }: Step) =>
    output.events.some((event) => event.type === 'transfer-ended' && event.succeeded),
  'a removed leader': ({ output }: Step) =>
    output.events.some((event) => event.type === 'stepped-down' && event.reason === 'removed'),
  'a finished change': (step: Step) =>
    commitsAsLeader(step, 'configuration') &&
    step.after.voterGroups.length === 1 &&
    step.before.voterGroups.length === 1,
  'a message of an older term': ({ action, before }: Step) =>
    'term' in action && Number(action.term) < before.term,
};

export type Goal = keyof typeof goals;
