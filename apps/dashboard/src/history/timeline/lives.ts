import type { NodeProcess } from '@quorate/contract';
import type { History } from '../history.js';
import type { Told } from './told.js';

/** A process event. Nodes report starts, the supervisor reports the others. */
export interface Turn {
  readonly key: string;
  readonly node: string;
  readonly t: number;
  readonly what: 'started' | 'stopped' | 'killed' | 'crashed' | 'paused' | 'resumed';
  /** The signal, the exit code, or the reported error. */
  readonly how: string | null;
}

export const lifeTypes = ['started', 'failed'] as const;

/** Starts, exits and pauses, oldest first. */
export function turnsOf(history: History, events: readonly Told[]): Turn[] {
  const own = events.flatMap(({ key, node, t, event }): Turn[] => {
    if (event.type === 'started') return [{ key, node, t, what: 'started', how: null }];
    if (event.type !== 'failed') return [];
    return [{ key, node, t, what: 'crashed', how: event.error }];
  });
  return [...own, ...seenBySupervisor(history)].sort((one, other) => one.t - other.t);
}

function seenBySupervisor(history: History): Turn[] {
  const turns: Turn[] = [];
  const before = new Map<string, NodeProcess>();
  for (const { t, list } of history.processes.all()) {
    for (const process of list.processes) {
      const earlier = before.get(process.id);
      before.set(process.id, process);
      const what = earlier && turnBetween(earlier, process);
      if (!what) continue;
      const how = process.exitSignal ?? process.exitCode?.toString() ?? null;
      const died = process.state === 'exited';
      turns.push({
        key: `${process.id}/${what}/${t}`,
        node: process.id,
        t: died ? lastWord(history, process.id, t) : t,
        what,
        how: died ? how : null,
      });
    }
  }
  return turns;
}

/** The supervisor reports an exit up to this much after the node's last record, ms. */
const learnsWithinMs = 2_000;

/** The time of the node's last record before its exit at `t`, which is closer to the real time of the exit. */
function lastWord(history: History, node: string, t: number): number {
  const { frames, trace } = history.of(node);
  const last = [frames, trace, history.events.of(node).entries].map(
    (series) => series.at(t)?.t ?? 0,
  );
  const word = Math.max(...last);
  return t - word <= learnsWithinMs ? word : t;
}

function turnBetween(before: NodeProcess, after: NodeProcess): Turn['what'] | null {
  if (before.state === after.state) return null;
  if (after.state === 'paused') return 'paused';
  if (before.state === 'paused' && after.state === 'running') return 'resumed';
  if (after.state !== 'exited') return null;
  if (after.exitSignal === 'SIGKILL') return 'killed';
  return after.exitCode === 0 || after.exitSignal === 'SIGTERM' ? 'stopped' : 'crashed';
}

export interface DownSpan {
  readonly from: number;
  readonly to: number | null;
}

const ends: ReadonlySet<Turn['what']> = new Set(['killed', 'stopped', 'crashed']);

/** The periods in which a node was down; `to` is null while it is. */
export function downSpans(turns: readonly Turn[], node: string): DownSpan[] {
  const spans: DownSpan[] = [];
  let downSince: number | null = null;
  for (const { what, t } of turns.filter((turn) => turn.node === node)) {
    // Both the node and the supervisor can report the same end.
    if (ends.has(what)) downSince ??= t;
    if (what !== 'started' || downSince === null) continue;
    spans.push({ from: downSince, to: t });
    downSince = null;
  }
  return downSince === null ? spans : [...spans, { from: downSince, to: null }];
}
