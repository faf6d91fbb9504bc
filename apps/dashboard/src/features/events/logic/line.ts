import { byId } from '../../../history/node-order.js';
import type { Failover } from '../../../history/timeline/failovers.js';
import type { ProcessEvent } from '../../../history/timeline/process-events.js';

/** One event, or several of the same kind that followed each other. */
export interface FeedLine {
  readonly key: string;
  readonly kind:
    | ProcessEvent['what']
    | 'restarted'
    | 'volume'
    | 'network'
    | 'members'
    | 'leader'
    | 'room'
    | 'store'
    | 'snapshot'
    | 'logged'
    | 'gap';
  readonly text: string;
  /** When its first and its last event happened. */
  readonly since: number;
  readonly t: number;
  readonly events: readonly Dated[];
  /** The nodes whose leadership it can end. */
  readonly harmed: readonly string[];
  readonly failover?: Failover | undefined;
}

interface Dated extends Pick<ProcessEvent, 'listedAt'> {
  readonly key: string;
  readonly t: number;
  /** The node whose next status shows the effect. */
  readonly node?: string;
}

/** The events of one line, oldest first. */
export type Burst<T> = readonly [T, ...T[]];

/** Joins neighbours that have the same subject and are at most `gapMs` apart. @param events oldest first */
export function burstsOf<T extends Dated>(
  events: readonly T[],
  gapMs: number,
  subjectOf: (event: T) => string,
): Burst<T>[] {
  const bursts: [T, ...T[]][] = [];
  for (const event of events) {
    const before = bursts.at(-1)?.at(-1);
    if (before && event.t - before.t <= gapMs && subjectOf(before) === subjectOf(event)) {
      bursts.at(-1)?.push(event);
    } else bursts.push([event]);
  }
  return bursts;
}

export function lineOf(
  events: Burst<Dated>,
  kind: FeedLine['kind'],
  text: string,
  harmed: readonly string[] = [],
): FeedLine {
  const [{ key, t: since }] = events;
  return { key, kind, text, since, t: events.at(-1)?.t ?? since, events, harmed };
}

export const nodesOf = (events: readonly { readonly node: string }[]): string[] =>
  [...new Set(events.map(({ node }) => node))].sort(byId);
