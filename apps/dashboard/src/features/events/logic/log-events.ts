import { committedBy } from '../../../history/commit-rates.js';
import type { History } from '../../../history/history.js';
import type { NodeHistory } from '../../../history/node-history.js';
import { Series } from '../../../history/series.js';
import { eventsOfType } from '../../../history/timeline/reported-event.js';
import { timelineOf } from '../../../history/timeline/timeline.js';
import type { EventContent, Entries, FeedEvent } from './feed-event.js';
import { StoreEffects } from './store-effects.js';

/** Entries that a node has added to its log, or knows to be committed. */
interface LogChange extends Entries {
  readonly t: number;
  readonly kind: 'added' | 'committed';
  /** The term of the last added entry. */
  readonly term?: number;
}

/** Further changes within a second extend the previous one. */
const mostPerSecond = 24;

/** Collects the latest changes of a node's log. Reads each record of its trace once. */
class LogChanges {
  readonly effects = new StoreEffects();
  readonly #changes = new Series<LogChange>(400);
  /** Records read, including those that the trace has removed since. */
  #read = 0;
  #last = Infinity;
  #commit = Infinity;

  of(history: History, { id, trace }: NodeHistory): readonly LogChange[] {
    for (const { t, run, record } of trace.all().slice(Math.max(0, this.#read - trace.dropped))) {
      if (record.kind === 'log') {
        // A node sends its whole log when the page connects, and may have caught up before that.
        const from = record.whole
          ? Math.max(this.#last, lastIndexAtStart(history, id, run)) + 1
          : (record.runs[0]?.[0] ?? Infinity);
        const [, to = 0, term = 0] = record.runs.at(-1) ?? [];
        this.#add({ t, kind: 'added', from, to, term });
      } else if (record.kind === 'mark') {
        this.#add({ t, kind: 'committed', from: this.#commit + 1, to: record.commit });
        for (const effect of record.effects ?? []) this.effects.add(t, effect);
        this.#last = record.last;
        this.#commit = record.commit;
      }
    }
    this.#read = trace.dropped + trace.length;
    return this.#changes.all();
  }

  #add(change: LogChange): void {
    if (change.from > change.to) return;
    const recent = this.#changes.between(change.t - 1_000, change.t);
    const previous = recent.findLast(({ kind }) => kind === change.kind);
    if (previous && recent.length >= mostPerSecond) previous.to = change.to;
    else this.#changes.push(change);
  }
}

/** A node reads the entries up to this index from its own disk, even if it was killed before it reported them. */
function lastIndexAtStart(history: History, id: string, run: string): number {
  const starts = eventsOfType(history.events.of(id).entries.all(), ['started']);
  return starts.find((start) => start.run === run)?.event.lastIndex ?? 0;
}

const readers = new WeakMap<NodeHistory, LogChanges>();

/** The entries that a node has lately appended, received and committed, and what those of a leader did to the store. */
export function logEvents(history: History, node: NodeHistory): FeedEvent[] {
  const reader = readers.get(node) ?? new LogChanges();
  readers.set(node, reader);
  const { tenures, memberships } = timelineOf(history);
  const own = tenures.filter((tenure) => tenure.node === node.id);
  const returns = returnsOf(history, node.id);
  const leadsAt = (t: number) => own.some(({ from, to }) => from <= t && t < (to ?? Infinity));

  function contentOf({ t, kind, from, to }: LogChange): EventContent | null {
    const leads = leadsAt(t);
    if (kind === 'committed') {
      const joint = memberships.some((one) => one.joint && from <= one.index && one.index <= to);
      return leads ? { kind, from, to, joint } : null;
    }
    if (leads) return { kind: 'appended', from, to };
    const missed = returns.findLast((one) => one.t <= t)?.committed ?? 0;
    return { kind: from <= missed ? 'caught-up' : 'stored', from, to };
  }

  const changes = reader.of(history, node).flatMap((change): FeedEvent[] => {
    const t = causedAt(history, node.id, change);
    const content = contentOf({ ...change, t });
    const key = `${node.id}/${change.kind}/${change.from}/${change.t}`;
    return content ? [{ key, t, node: node.id, topic: 'log', content }] : [];
  });
  const effects = reader.effects.all().flatMap(({ t, seq, effect }): FeedEvent[] => {
    const key = `${node.id}/effect/${seq}`;
    const content = { kind: 'effect', effect } as const;
    return leadsAt(t) ? [{ key, t, node: node.id, topic: 'log', content }] : [];
  });
  return [...changes, ...effects];
}

/** The events of one step of a node can have times up to this much later than its trace, ms. */
const stepMs = 100;

/** The time of a change, but not before the election or the truncation that has caused it. */
function causedAt(history: History, node: string, { t, from, term }: LogChange): number {
  const entries = history.events.of(node).entries.between(t, t + stepMs);
  if (term === undefined || entries.length === 0) return t;
  const cause = eventsOfType(entries, ['leader-changed', 'log-truncated']).findLast(({ event }) =>
    event.type === 'log-truncated'
      ? event.from === from && event.term === term
      : event.leader !== null && event.term === term,
  );
  return cause?.t ?? t;
}

/** When a node may have regained contact with the leader, and the cluster's commit index at that time. */
function returnsOf(history: History, id: string): { t: number; committed: number | null }[] {
  const { knownLeaders, processEvents, faults } = timelineOf(history);
  const nodes = [...history.nodes.values()];
  return [
    ...[...knownLeaders, ...processEvents].filter(({ node }) => node === id).map(({ t }) => t),
    ...faults.filter(({ node, peer }) => node === id || peer === id).flatMap(({ to }) => to ?? []),
  ]
    .sort((one, other) => one - other)
    .map((t) => ({ t, committed: committedBy(nodes, t) }));
}
