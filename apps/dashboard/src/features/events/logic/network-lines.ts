import type { FaultEffect } from '@quorate/contract';
import type { EventLogEntry } from '../../../history/event-log.js';
import { linksOf } from '../../../history/faults/active-faults.js';
import type { LinkDirection } from '../../../history/faults/link-directions.js';
import { byId } from '../../../history/node-order.js';
import { eventsOfType } from '../../../history/timeline/reported-event.js';
import type { Timeline } from '../../../history/timeline/timeline.js';
import { effectInWords, linksInWords } from '../../../text/faults-in-words.js';
import { groupList, list } from '../../../text/phrases.js';
import { burstsOf, type FeedLine, lineOf, nodesOf } from './line.js';

interface LinkChange {
  readonly key: string;
  readonly t: number;
  readonly node: string;
  readonly links: readonly LinkDirection[];
  readonly what: string;
  /** What the other nodes did to their connections; missing for an injected fault. */
  readonly verb?: 'lost' | 'restored';
  readonly isFailure: boolean;
  readonly owner?: string | null;
}

/** One action injects its faults at several nodes, and these notice a partition one after another, ms. */
const burstMs = 2_000;

/** Injected faults, and connections that were lost without one. */
export function networkLines(
  timeline: Timeline,
  entries: readonly EventLogEntry[],
  until: number,
): FeedLine[] {
  const changes = [...faultChanges(timeline), ...connectionChanges(timeline, entries)]
    .filter(({ t }) => t <= until)
    .sort((one, other) => one.t - other.t);
  return burstsOf(changes, burstMs, ({ what, owner }) => `${what} ${owner}`).map((burst) => {
    const [{ what, verb, isFailure, owner }] = burst;
    const links = burst.flatMap((change) => change.links);
    const text =
      (verb && aroundOneNode(links, verb, nodesOf(burst))) ??
      `${what}: ${inWords(links)}${owner ? ` (by ${owner})` : ''}`;
    return lineOf(burst, 'network', text, isFailure ? endsOf(links) : []);
  });
}

const faultName = (effect: FaultEffect): string =>
  effect.type === 'cut'
    ? 'Partition injected'
    : `Network fault injected (${effectInWords(effect)})`;

function faultChanges({ faults }: Timeline): LinkChange[] {
  return faults.flatMap((fault) => {
    const { key, node, effect, owner, from, to } = fault;
    const links = linksOf(node, fault);
    const begin = { key, node, t: from, links, what: faultName(effect), isFailure: true, owner };
    const end = { key: `${key}/end`, links, what: 'Network healed', isFailure: false };
    return to === null ? [begin] : [begin, { ...end, node, t: to }];
  });
}

const lost = { what: 'Connections lost', verb: 'lost', isFailure: true } as const;
const restored = { what: 'Connections restored', verb: 'restored', isFailure: false } as const;

/** Connections that closed although no process is known to have stopped: a real partition, or a node that runs elsewhere. */
function connectionChanges(
  { processEvents }: Timeline,
  entries: readonly EventLogEntry[],
): LinkChange[] {
  const isExplained = (id: string, t: number) => {
    const own = processEvents.filter(({ node }) => node === id);
    // A process that is stopped closes its connections before it ends.
    if (own.some((one) => one.what === 'stopped' && Math.abs(one.t - t) < burstMs)) return true;
    const last = own.findLast((one) => one.t <= t);
    if (!last || last.what === 'started') return false;
    // A node notices just after a pause that its peers have given up on it.
    return last.what !== 'resumed' || t - last.t < burstMs;
  };
  const changes: LinkChange[] = [];
  const states = new Map<string, 'connected' | 'lost' | 'explained'>();
  const events = eventsOfType(entries, ['peer-connected', 'peer-disconnected']);
  for (const { key, t, node, event } of events) {
    const link = [node, event.peer].sort().join();
    const change = { key, t, node, links: linksOf(node, { peer: event.peer, direction: 'both' }) };
    if (event.type === 'peer-connected') {
      if (states.get(link) === 'lost') changes.push({ ...change, ...restored });
      states.set(link, 'connected');
    } else if (states.get(link) === 'connected') {
      const isLost = !isExplained(node, t) && !isExplained(event.peer, t);
      if (isLost) changes.push({ ...change, ...lost });
      states.set(link, isLost ? 'lost' : 'explained');
    }
  }
  return changes;
}

const endsOf = (links: readonly LinkDirection[]): string[] =>
  [...new Set(links.flatMap(({ from, to }) => [from, to]))].sort(byId);

/**
 * null unless exactly one node is an end of all the links. A node that has died reports nothing.
 */
function aroundOneNode(
  links: readonly LinkDirection[],
  verb: string,
  reporters: readonly string[],
): string | null {
  const nodes = endsOf(links);
  const shared = nodes.filter((id) => links.every(({ from, to }) => from === id || to === id));
  const others = nodes.filter((id) => id !== shared[0]);
  if (shared.length !== 1) return null;
  return reporters.every((id) => id === shared[0])
    ? `${shared[0]} ${verb} its connections to ${list(others)}`
    : `${list(others)} ${verb} their connections to ${shared[0]}`;
}

/** `n1, n2 | n3, n4` if exactly these links run between groups of nodes; otherwise each link. */
function inWords(links: readonly LinkDirection[]): string {
  const nodes = endsOf(links);
  const sideOf = (node: string) =>
    nodes.filter((peer) => !links.some(({ from, to }) => from === node && to === peer));
  const sides = [...new Map(nodes.map(sideOf).map((side) => [side.join(), side])).values()];
  if (nodes.length === 2 || sides.flat().length !== nodes.length) return linksInWords(links);
  return groupList(sides);
}
