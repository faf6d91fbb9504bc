import type { NodeProcess } from '@quorate/contract';
import type { Received } from '../received.js';
import { instantMs } from '../series.js';
import type { ReportedEvent } from './reported-event.js';

/** A process event. Nodes report starts, the supervisor reports the others. */
export interface ProcessEvent {
  readonly key: string;
  readonly node: string;
  readonly t: number;
  /** When the supervisor's report arrived, if the event is known from there. */
  readonly listedAt?: number;
  readonly what: 'started' | 'stopped' | 'killed' | 'crashed' | 'paused' | 'resumed';
  /** The signal, the exit code, or the reported error. */
  readonly how: string | null;
}

export const processTypes = ['started', 'failed', 'peer-lost', 'peer-disconnected'] as const;

/** Starts, exits and pauses, oldest first. */
export function processEventsOf(
  history: Received,
  events: readonly ReportedEvent[],
): ProcessEvent[] {
  const own = events.flatMap(({ key, node, t, event }): ProcessEvent[] => {
    if (event.type === 'started') return [{ key, node, t, what: 'started', how: null }];
    if (event.type !== 'failed') return [];
    return [{ key, node, t, what: 'crashed', how: event.error }];
  });
  const all = [...own, ...seenBySupervisor(history, events)].sort((one, other) => one.t - other.t);
  // A node reports its own start, unless its process ended before this page could connect.
  return all.filter((one) => {
    if (one.what !== 'started' || one.listedAt === undefined) return true;
    const ofNode = all.filter(
      ({ node, what }) => node === one.node && (isExit(what) || what === 'started'),
    );
    const at = ofNode.indexOf(one);
    return ofNode[at - 1]?.what !== 'started' && isExit(ofNode[at + 1]?.what ?? '');
  });
}

/** The supervisor's report can arrive after the first effects, so these give the time. */
function seenBySupervisor(history: Received, events: readonly ReportedEvent[]): ProcessEvent[] {
  const processEvents: ProcessEvent[] = [];
  const changedAt = new Map<string, number>();
  const spawnedAt = new Map<string, number>();
  /** When the latest process of each node was first listed as running. */
  const runningAt = new Map<string, number>();
  const before = new Map<string, NodeProcess>();
  for (const { t, list } of history.processes.all()) {
    for (const process of list.processes) {
      const earlier = before.get(process.id);
      before.set(process.id, process);
      const earlierRanAt = runningAt.get(process.id) ?? Infinity;
      // Each supervisor counts the restarts from 0, so that number does not identify a process.
      if (earlier?.startedAt !== process.startedAt) runningAt.delete(process.id);
      if (process.state === 'running' && !runningAt.has(process.id)) runningAt.set(process.id, t);
      // The start is dated by the first list with the process, because a node takes part in Raft before it serves.
      if (process.state === 'starting' && earlier?.state !== 'starting') {
        spawnedAt.set(process.id, t);
      }
      if (process.state === 'running' && earlier?.state === 'starting') {
        const start = { node: process.id, t: spawnedAt.get(process.id) ?? t, listedAt: t };
        processEvents.push({
          key: `${process.id}/started/${t}`,
          ...start,
          what: 'started',
          how: null,
        });
      }
      const what = earlier && changeBetween(earlier, process);
      if (!what) continue;
      const how = process.exitSignal ?? process.exitCode?.toString() ?? null;
      const { id: node } = process;
      const died = isExit(what);
      // A paused node stops reporting, and loses its connections, long before it exits.
      const wasPaused = processEvents.findLast((one) => one.node === node)?.what === 'paused';
      const aliveAt = died && !wasPaused ? lastStatusAt(history, node, t) : t;
      const earliest = Math.min(aliveAt, t - learnsWithinMs);
      const since = Math.max(changedAt.get(node) ?? -Infinity, earliest);
      const effect = died
        ? firstMissed(
            events,
            node,
            Math.max(since, history.events.of(node).entries.at(t)?.t ?? since),
          )
        : what === 'resumed'
          ? firstReport(history, node, since)
          : undefined;
      // The clocks differ a little, so a start belongs to the process whose report is nearer to it.
      const nextStart = died ? firstStart(events, node, (earlierRanAt + t) / 2) : undefined;
      changedAt.set(node, t);
      processEvents.push({
        key: `${node}/${what}/${t}`,
        node,
        t: Math.min(t, Math.min(effect ?? Infinity, nextStart ?? Infinity) - instantMs),
        listedAt: t,
        what,
        how: died && how !== what && how !== 'SIGKILL' ? how : null,
      });
    }
  }
  return processEvents;
}

/** The supervisor reports a change up to this much later, ms. */
const learnsWithinMs = 2_000;

/** When a node sent its last status before `t`. A disconnected page has missed that, but its `t` is the supervisor's own time. */
function lastStatusAt(history: Received, node: string, t: number): number {
  const frame = history.nodes.get(node)?.frames.at(t)?.frame;
  const isConnected = history.supervisor.at(t)?.link === 'open';
  return frame && isConnected ? history.clocks.timeOf(frame.run, frame.at) : t;
}

/** When a peer first lost its connection to a node after a time. */
function firstMissed(
  events: readonly ReportedEvent[],
  node: string,
  since: number,
): number | undefined {
  return events.find(
    ({ t, event }) =>
      t > since &&
      (event.type === 'peer-lost' || event.type === 'peer-disconnected') &&
      event.peer === node,
  )?.t;
}

/** When a node first reported a start after a time. */
function firstStart(
  events: readonly ReportedEvent[],
  node: string,
  since: number,
): number | undefined {
  return events.find((one) => one.node === node && one.event.type === 'started' && one.t > since)
    ?.t;
}

function firstReport(history: Received, node: string, since: number): number {
  const series = [history.of(node).trace, history.events.of(node).entries];
  return Math.min(...series.map((one) => one.all()[one.countUntil(since)]?.t ?? Infinity));
}

function changeBetween(before: NodeProcess, after: NodeProcess): ProcessEvent['what'] | null {
  // In a restart, the supervisor starts the next process before it reports the end of the old one.
  if (before.state !== 'exited' && after.restarts > before.restarts) return 'stopped';
  if (before.state === after.state) return null;
  if (after.state === 'paused') return 'paused';
  if (before.state === 'paused' && after.state === 'running') return 'resumed';
  if (after.state !== 'exited') return null;
  // A simulated node has no signals, and reports a word instead.
  if (after.exitSignal === 'SIGKILL' || after.exitSignal === 'killed') return 'killed';
  return after.exitCode === 0 || after.exitSignal === 'SIGTERM' ? 'stopped' : 'crashed';
}

export interface DownSpan {
  readonly from: number;
  readonly to: number | null;
}

export const isExit = (what: string): boolean => ['killed', 'stopped', 'crashed'].includes(what);

/** The periods in which a node was down; `to` is null while it is. */
export function downSpans(processEvents: readonly ProcessEvent[], node: string): DownSpan[] {
  const spans: DownSpan[] = [];
  let downSince: number | null = null;
  for (const { what, t } of processEvents.filter((one) => one.node === node)) {
    // Both the node and the supervisor can report the same end.
    if (isExit(what)) downSince ??= t;
    if (what !== 'started' || downSince === null) continue;
    spans.push({ from: downSince, to: t });
    downSince = null;
  }
  return downSince === null ? spans : [...spans, { from: downSince, to: null }];
}
