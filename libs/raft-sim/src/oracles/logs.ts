import type { Entry, LogIndex, Message, Term } from '@quorate/raft';
import type { Journal } from '../journal.js';
import { type Volume, isSameEntry } from '../world/volume.js';
import { rules } from './rules.js';
import type { Step, Subject } from './subject.js';

interface Placed {
  readonly entry: Entry;
  readonly previousTerm: Term;
}

/** Larger than any term in a run. */
const terms = 2 ** 24;

/** Checks how entries are added to logs (paper §5.3). */
export class Logs {
  /** All entries that were ever in any log, by cluster, index and term. */
  private readonly placed = new Map<string | null, Map<number, Placed>>();

  private readonly volumes = new Set<Volume>();

  constructor(private readonly journal: Journal) {}

  addVolume(volume: Volume): void {
    this.volumes.add(volume);
  }

  stepped(step: Step): void {
    const { subject, before, effects } = step;
    const entries = effects.write?.entries ?? [];
    for (const entry of entries) this.matches(subject, entry);
    const leads = before.role === 'leader' && subject.core.role === 'leader';
    if (leads && before.term === subject.core.term) this.onlyAppends(step);
  }

  sent({ id, volume }: Subject, message: Message): void {
    const promised = promisedIndex(message);
    if (promised <= volume.furthestIndex) return;
    const detail = `${id} acknowledges entry ${promised}, but its disk ends at ${volume.furthestIndex}`;
    this.journal.violate(rules.durableFirst, detail);
  }

  /**
   * If an index and a term always identify the same entry and the same term of the entry before it, then by
   * induction they identify the same log up to that entry.
   */
  private matches({ id, core, volume }: Subject, entry: Entry): void {
    const placed = this.placedIn(volume.clusterId);
    const key = entry.index * terms + entry.term;
    const previousTerm = core.log.termAt(entry.index - 1) ?? 0;
    const known = placed.get(key);
    if (known === undefined || this.isBootstrappedAgain(known.entry)) {
      placed.set(key, { entry, previousTerm });
      return;
    }
    if (known.previousTerm === previousTerm && isSameEntry(known.entry, entry)) return;
    const detail = `${id} has an entry ${entry.index}@${entry.term} that differs from the one seen before. The previous term is ${previousTerm}, and was ${known.previousTerm}`;
    this.journal.violate(rules.logMatching, detail);
  }

  /**
   * If a founder loses its volume before another node has the first entry, it founds the same cluster again
   * with another first entry.
   */
  private isBootstrappedAgain({ index, term }: Entry): boolean {
    if (index !== 1) return false;
    return [...this.volumes].every((volume) => volume.isLost || !volume.holds(index, term));
  }

  private placedIn(clusterId: string | null): Map<number, Placed> {
    return this.placed.getOrInsertComputed(clusterId, () => new Map());
  }

  private onlyAppends({ subject: { id, core }, before, effects }: Step): void {
    const entries = [...(effects.write?.entries ?? [])];
    const first = entries[0];
    if (
      core.lastIndex < before.lastIndex ||
      (first !== undefined && first.index <= before.lastIndex)
    ) {
      const detail = `leader ${id} replaced entries of its log, which ended at ${before.lastIndex}`;
      this.journal.violate(rules.leaderAppendOnly, detail);
    }
    const foreign = entries.find(({ term }) => term !== before.term);
    if (foreign === undefined) return;
    const detail = `leader ${id} of term ${before.term} appended ${foreign.index}@${foreign.term}`;
    this.journal.violate(rules.leaderAppendOnly, detail);
  }
}

/** The last index that the message acknowledges as durable. */
function promisedIndex(message: Message): LogIndex {
  if (message.type === 'append-response') return message.match ?? 0;
  return message.type === 'snapshot-response' && message.done ? message.index : 0;
}
