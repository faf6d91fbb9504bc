import { mergedEffect } from '@quorate/contract';
import type { Way } from '../../../history/faults/ways.js';
import type { EventContent, FeedEvent } from './feed-event.js';

/** One or several events that read the same. It keeps the place of the first, so that causes stay before effects. */
export interface FeedLine {
  readonly key: string;
  readonly t: number;
  content: EventContent;
  /** How often it happened on each node. */
  readonly counts: Map<string, number>;
  readonly links: Way[];
  lastAt: number;
  lastsUntil: number;
}

/** An event that returns within this time is a repeat, ms. */
const repeatMs = 30_000;
/** Events that follow each other within this time belong to one action or one burst, ms. */
const burstMs = 2_000;
const sameTimeMs = 20;
/** A longer burst of entries or terms becomes one line. */
const longestBurst = 4;

/** An event that follows one of these kinds is not folded into an equal event from before it. */
export const turningPoints = new Set<EventContent['kind']>([
  'process',
  'fault',
  'healed',
  'disconnected',
  'reconnected',
  'won',
  'members',
  'handover',
]);

/** @param events oldest first */
export function fold(events: readonly FeedEvent[]): FeedLine[] {
  return foldBursts(foldRepeats(events));
}

function foldRepeats(events: readonly FeedEvent[]): FeedLine[] {
  const lines: FeedLine[] = [];
  const open = new Map<string, FeedLine>();
  for (const { key, t, node, content, links = [], lastsUntil = -Infinity } of events) {
    // Otherwise a former leader would join the other followers in a line from before it stepped down.
    if (content.kind === 'stepped-down' && lastsUntil <= t) open.clear();
    const text = JSON.stringify(content);
    // A key that is written, removed and written again has three lines. So has a lock that returns to its holder.
    const subject = content.kind === 'effect' ? content.effect.names.first.join() : text;
    let line = open.get(subject);
    if (line?.content.kind === 'effect' && JSON.stringify(line.content) !== text) line = undefined;
    if (!line || t - line.lastAt > foldsWithinMs(line, line === lines.at(-1))) {
      if (turningPoints.has(content.kind)) open.clear();
      line = { key, t, content, counts: new Map(), links: [], lastAt: t, lastsUntil };
      open.set(subject, line);
      lines.push(line);
    }
    line.counts.set(node, links.length > 0 ? 1 : (line.counts.get(node) ?? 0) + 1);
    line.links.push(...links);
    line.lastAt = t;
    line.lastsUntil = Math.max(line.lastsUntil, lastsUntil);
  }
  return lines;
}

/** A line must not take up an event that came after the line's own effects, such as an election or a commit. */
function foldsWithinMs({ content: { kind } }: FeedLine, isLast: boolean): number {
  if (!isLast && (kind === 'process' || kind === 'stored')) return sameTimeMs;
  return turningPoints.has(kind) ? burstMs : repeatMs;
}

function foldBursts(lines: readonly FeedLine[]): FeedLine[] {
  const folded = new Set<FeedLine>();
  for (const [first, ...others] of burstsOf(lines)) {
    const last = others.at(-1);
    if (!first || !last) continue;
    if (others.length < longestBurst && first.content.kind !== 'caught-up') continue;
    for (const line of others) folded.add(line);
    // Followers store different ranges at any moment, and the line about the commits says enough.
    if (first.content.kind === 'stored') folded.add(first);
    first.lastAt = last.lastAt;
    if ('from' in first.content && 'to' in last.content) {
      first.content = { ...first.content, to: last.content.to };
    } else if (first.content.kind === 'effect') {
      const effects = others.flatMap(({ content }) =>
        content.kind === 'effect' ? content.effect : [],
      );
      first.content = {
        kind: 'effect',
        effect: effects.reduce(mergedEffect, first.content.effect),
      };
    } else {
      first.content = last.content;
      for (const node of first.counts.keys()) first.counts.set(node, others.length + 1);
    }
  }
  return lines.filter((line) => !folded.has(line));
}

/** Lines in quick succession that differ only in their entries, their term or the names in the store. */
function burstsOf(lines: readonly FeedLine[]): FeedLine[][] {
  const bursts: FeedLine[][] = [];
  const open = new Map<string, FeedLine[]>();
  for (const line of lines) {
    const { content, counts, t } = line;
    if (turningPoints.has(content.kind)) open.clear();
    if (!('from' in content || 'term' in content || content.kind === 'effect')) continue;
    const nodes = content.kind === 'stored' ? [] : [...counts.keys()].sort();
    const vote = content.kind === 'vote' ? [content.candidate, content.refusal] : [];
    const kind = content.kind === 'effect' ? content.effect.type : content.kind;
    const subject = [kind, ...nodes, ...vote].join();
    let burst = open.get(subject);
    if (!burst || t - (burst.at(-1)?.t ?? t) > burstMs) {
      burst = [];
      open.set(subject, burst);
      bursts.push(burst);
    }
    burst.push(line);
  }
  return bursts;
}
