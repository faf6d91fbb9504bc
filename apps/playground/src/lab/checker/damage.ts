import type { EntryType } from '@quorate/raft';
import type { RaftCore } from '@quorate/raft/internals';

export interface EntryName {
  readonly index: number;
  readonly term: number;
  readonly type: EntryType;
  /** The number of `write` moves before the one that made this entry; null for any other entry. */
  readonly write: number | null;
}

/** A violation of the paper's figure 3, or a lack of progress while a majority runs and all messages arrive. */
export type Damage =
  /** The leader of a later term has committed its log, which lacks a confirmed write. */
  | { type: 'lost-write'; entry: EntryName; confirmedBy: string; leader: string; term: number }
  | { type: 'two-leaders'; term: number; nodes: [string, string] }
  /** Both entries were committed and applied at one index. */
  | { type: 'different-entries'; nodes: [string, string]; entries: [EntryName, EntryName] }
  | { type: 'incomplete-leader'; leader: string; term: number; entry: EntryName }
  | { type: 'logs-differ'; nodes: [string, string]; index: number; term: number }
  | { type: 'leader-deletes'; leader: string; term: number; index: number }
  | { type: 'no-leader' }
  | { type: 'endless-messages' }
  /** `nodes` run, and have not committed the leader's last entry. */
  | { type: 'not-committed'; leader: string; index: number; nodes: string[] };

export const severities = { none: 0, stall: 1, error: 2, rule: 3, noops: 4, commands: 5, worst: 6 };

/** The higher it is, the more easily a student sees that the damage matters. */
export function severityOf(damage: Damage | null): number {
  if (damage === null) return severities.none;
  if (damage.type === 'lost-write' || damage.type === 'two-leaders') return severities.worst;
  if (damage.type !== 'different-entries') return severities.rule;
  return damage.entries.some(({ type }) => type === 'command')
    ? severities.commands
    : severities.noops;
}

/** What the watch sees of a node. */
interface View {
  readonly id: string;
  readonly term: number;
  readonly leads: boolean;
  readonly commitIndex: number;
  /** Entry 1 is at position 0. */
  readonly log: readonly EntryName[];
}

const isSame = (one: EntryName, other: EntryName | undefined) =>
  one.term === other?.term && one.write === other.write;
const has = ({ log }: View, entry: EntryName) => isSame(entry, log[entry.index - 1]);

/** Checks only figure 3, so that no answer fails for being unusual. */
export class DamageWatch {
  /** The first damage of the highest severity. */
  worst: Damage | null = null;
  readonly #running = new Map<string, View>();
  readonly #leaders = new Map<number, string>();
  readonly #placed = new Map<string, { node: string; write: number | null; termBefore: number }>();
  readonly #committed: { node: string; entry: EntryName; term: number }[] = [];
  readonly #confirmed: { entry: EntryName; confirmedBy: string }[] = [];

  crashed(id: string): void {
    this.#running.delete(id);
  }

  /** Call it after each move of a node. `log` must keep the objects of the entries that have not changed. */
  moved(id: string, { term, role, commitIndex }: RaftCore, log: readonly EntryName[]): void {
    const before = this.#running.get(id);
    const node = { id, term, leads: role === 'leader', commitIndex, log };
    const ledBefore = node.leads && before?.leads === true && before.term === term;
    const isElected = node.leads && !ledBefore;
    const committed = log.slice(before?.commitIndex ?? 0, commitIndex);
    this.#running.set(id, node);
    if (isElected) this.#checkElection(node);
    if (log !== before?.log) this.#checkLog(node, before?.log ?? [], ledBefore);
    for (const entry of committed) this.#checkCommit(node, entry);
    if (!isElected && committed.length === 0) return;
    for (const leader of this.#running.values()) if (leader.leads) this.#checkLeader(leader);
  }

  #checkElection({ id, term }: View): void {
    const first = this.#leaders.get(term) ?? id;
    this.#leaders.set(term, first);
    if (first !== id) this.#report({ type: 'two-leaders', term, nodes: [first, id] });
  }

  #checkLog(node: View, before: readonly EntryName[], ledBefore: boolean): void {
    const { id, log } = node;
    const deleted = ledBefore && before.find((entry) => !has(node, entry));
    if (deleted) {
      this.#report({ type: 'leader-deletes', leader: id, term: node.term, index: deleted.index });
    }
    for (const entry of log) {
      const { index, term, write } = entry;
      if (entry === before[index - 1]) continue;
      const key = `${index}/${term}`;
      const termBefore = log[index - 2]?.term ?? 0;
      const first = this.#placed.get(key);
      if (first === undefined) this.#placed.set(key, { node: id, write, termBefore });
      else if (first.write !== write || first.termBefore !== termBefore) {
        this.#report({ type: 'logs-differ', nodes: [first.node, id], index, term });
      }
    }
  }

  #checkCommit({ id, term, leads }: View, entry: EntryName): void {
    const first = (this.#committed[entry.index - 1] ??= { node: id, entry, term });
    if (!isSame(first.entry, entry)) {
      this.#report({
        type: 'different-entries',
        nodes: [first.node, id],
        entries: [first.entry, entry],
      });
    }
    if (leads && entry.term === term && entry.write !== null) {
      this.#confirmed.push({ entry, confirmedBy: id });
    }
  }

  #checkLeader(node: View): void {
    const { id: leader, term, log, commitIndex } = node;
    const lacks = ({ entry }: { entry: EntryName }) => !has(node, entry);
    const missing = this.#committed.findLast((commit) => commit.term < term && lacks(commit));
    if (missing) this.#report({ type: 'incomplete-leader', leader, term, entry: missing.entry });
    if (log[commitIndex - 1]?.term !== term) return;
    const lost = this.#confirmed.find((write) => write.entry.term < term && lacks(write));
    if (lost) this.#report({ type: 'lost-write', ...lost, leader, term });
  }

  #report(damage: Damage): void {
    if (severityOf(damage) > severityOf(this.worst)) this.worst = damage;
  }
}
