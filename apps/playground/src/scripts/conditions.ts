import type { Message } from '@quorate/raft';
import type { NodeEvent } from '../cluster/simulation.js';
import type { ScriptedSimulation, Condition } from './scripted-simulation.js';

type Status = NonNullable<ReturnType<ScriptedSimulation['status']>>;

export function all(...conditions: Condition[]): Condition {
  return (cluster) => conditions.every((holds) => holds(cluster));
}

export function not(holds: Condition): Condition {
  return (cluster) => !holds(cluster);
}

// --- nodes -----------------------------------------------------------------------------------------

/** The node runs, and its status has these values. */
export function is(id: string, expected: Partial<Status>): Condition {
  return (cluster) => matches(cluster.status(id) ?? {}, expected);
}

export const leads = (id: string, term: number) => is(id, { role: 'leader', term });

export const campaigns = (id: string, term: number) => is(id, { role: 'candidate', term });

export function follows(id: string, leader: string): Condition {
  return all(is(id, { role: 'follower' }), (cluster) => cluster.status(id)?.leader?.id === leader);
}

export function isDown(...ids: string[]): Condition {
  return (cluster) => ids.every((id) => cluster.status(id) === undefined);
}

export const noLeader: Condition = (cluster) =>
  statuses(cluster).every(({ role }) => role !== 'leader');

/** No message is on its way. */
export const isQuiet: Condition = ({ links }) => links.messages.length === 0;

/** A message with these values is on its way. */
export function isInFlight(from: string, to: string, expected: Partial<Message>): Condition {
  return ({ links }) =>
    links.messages.some(
      (sent) => matches(sent, { from, to, lostAt: null }) && matches(sent.message, expected),
    );
}

/** An event with these values has happened in the present step. */
export function happened(expected: Partial<NodeEvent>): Condition {
  return ({ eventsOfStep }) => eventsOfStep.some((event) => matches(event, expected));
}

export function refused(
  node: string,
  candidate: string,
  refusal: 'already-voted' | 'leader-alive' | 'log-behind',
): Condition {
  return happened({ type: 'vote-cast', node, candidate, refusal });
}

// --- logs ------------------------------------------------------------------------------------------

/** Exactly these running nodes have an entry with this value on their disks. */
export function storedOn(value: string, ...ids: string[]): Condition {
  return (cluster) =>
    statuses(cluster)
      .filter(({ id, durableIndex }) => indexOf(cluster, id, value) <= durableIndex)
      .map(({ id }) => id)
      .join() === ids.join();
}

/** Exactly these running nodes know that the entry with this value is committed. */
export function committedOn(value: string, ...ids: string[]): Condition {
  return (cluster) =>
    statuses(cluster)
      .filter(({ id, commitIndex }) => indexOf(cluster, id, value) <= commitIndex)
      .map(({ id }) => id)
      .join() === ids.join();
}

/** These nodes have applied this value last. */
export function hasValue(value: string, ...ids: string[]): Condition {
  return (cluster) => ids.every((id) => cluster.value(id) === value);
}

export const isGone = (value: string) => storedOn(value);

export const isUncommitted = (value: string) => committedOn(value);

/** All running nodes have the same last entry, and know that it is committed. */
export const logsAgree: Condition = (cluster) =>
  statuses(cluster).every(
    ({ lastIndex, lastTerm, commitIndex, durableIndex }, _, [first]) =>
      matches(first ?? {}, { lastIndex, lastTerm }) &&
      Math.min(commitIndex, durableIndex) === lastIndex,
  );

// --- clients ---------------------------------------------------------------------------------------

/** The call has succeeded, with this text in its reply. */
export const succeeded = (name: string, text = '') => replied(name, true, text);

export const failed = (name: string, code = '') => replied(name, false, code);

export function isWaiting(name: string): Condition {
  return ({ replies }) => !replies.has(name);
}

function replied(name: string, ok: boolean, text: string): Condition {
  return ({ replies }) => {
    const reply = replies.get(name);
    return reply?.ok === ok && reply.text.includes(text);
  };
}

function statuses(cluster: ScriptedSimulation): Status[] {
  return cluster.machines.flatMap(({ id }) => cluster.status(id) ?? []);
}

function indexOf(cluster: ScriptedSimulation, id: string, value: string): number {
  return cluster.log(id).find(({ command }) => command?.preview === value)?.index ?? Infinity;
}

function matches(actual: object, expected: object): boolean {
  return Object.entries(expected).every(([name, value]) => Reflect.get(actual, name) === value);
}
