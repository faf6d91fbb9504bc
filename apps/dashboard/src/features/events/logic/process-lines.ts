import type { ProcessEvent } from '../../../history/timeline/process-events.js';
import type { Timeline } from '../../../history/timeline/timeline.js';
import { list, verb } from '../../../text/phrases.js';
import { burstsOf, type FeedLine, lineOf, nodesOf } from './line.js';

interface Change extends Omit<ProcessEvent, 'what'> {
  readonly what: ProcessEvent['what'] | 'restarted';
}

/** A start this soon after a stop is a restart. A node that joins this soon after its start is new, ms. */
const oneActionMs = 15_000;

/** Starts, ends and pauses of processes. */
export function processLines(timeline: Timeline, until: number): FeedLine[] {
  const changes: Change[] = [];
  for (const event of timeline.processEvents.filter(({ t }) => t <= until)) {
    const before = changes.findLast(({ node }) => node === event.node);
    if (event.what !== 'started') changes.push(event);
    else if (before && isRestart(before, event, timeline)) {
      changes[changes.indexOf(before)] = { ...before, what: 'restarted' };
    } else if (!joinsSoon(event, timeline, until)) changes.push(event);
  }
  return burstsOf(changes, 1_000, ({ what }) => what).map((burst) => {
    const [{ what, how }] = burst;
    const nodes = nodesOf(burst);
    const was = what === 'started' || what === 'crashed' ? '' : verb(nodes, 'was ', 'were ');
    const detail = what === 'crashed' && how !== null && nodes.length === 1 ? ` (${how})` : '';
    const harmed = what === 'started' || what === 'resumed' ? [] : nodes;
    return lineOf(burst, what, `${list(nodes)} ${was}${what}${detail}`, harmed);
  });
}

/** A recovery stops the nodes, and starts them with other data. */
function isRestart(stop: Change, start: ProcessEvent, { memberships }: Timeline): boolean {
  if (stop.what !== 'stopped' || start.t - stop.t >= oneActionMs) return false;
  return !memberships.some(({ isRecovery, t }) => isRecovery && t >= stop.t && t <= start.t);
}

/** The line about a new member stands for its start too. */
function joinsSoon({ node, t }: ProcessEvent, { memberships }: Timeline, until: number): boolean {
  const at = memberships.findIndex(({ members }) => members.some(({ id }) => id === node));
  const joinedAt = memberships[at]?.t ?? Infinity;
  return at > 0 && joinedAt >= t && joinedAt <= Math.min(until, t + oneActionMs);
}
