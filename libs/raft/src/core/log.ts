import { decodeConfiguration, noConfiguration, type PlacedConfiguration } from './configuration.js';
import type { Entries, Entry, LogIndex, Term } from './entry.js';
import { EntryList } from './entry-list.js';
import { EntryBatch } from './entry-batch.js';
import { EvictedEntries } from './evicted-entries.js';
import { assertInvariant } from './invariant.js';
import { type LogBase, noBase, type SnapshotMeta } from './snapshot.js';

/**
 * The replicated log of one node in memory, with its configurations. The entries up to the base are no longer in memory: the
 * newer ones can be read back from disk (`evicted`), and the older ones are compacted (paper §7).
 */
export class RaftLog {
  /** The entries that exist only on disk. The last of them is the base. */
  evicted: EvictedEntries;
  private start: LogBase;
  /** The entry at position i has the index start.index + 1 + i. */
  private entries: EntryList;
  /** In order of their indexes. The first one is in use at the base. */
  private readonly configurations: PlacedConfiguration[];

  /**
   * @param entries the caller must not change them afterwards
   * @param configuration the configuration of the latest snapshot. Its index may be after the base.
   */
  constructor(
    entries: Entries,
    base: LogBase = noBase,
    configuration: PlacedConfiguration = noConfiguration,
  ) {
    this.start = base;
    this.evicted = new EvictedEntries(base);
    this.entries = EntryList.of(entries);
    this.configurations = [configuration];
    for (const entry of this.entries.ofType('configuration')) {
      if (entry.index > configuration.index) this.noteConfiguration(entry);
    }
  }

  /** The last entry that is no longer in memory. */
  get base(): LogBase {
    return this.start;
  }

  /** 0 if the log has no entries. */
  get firstIndex(): LogIndex {
    return this.entries.length === 0 ? 0 : this.start.index + 1;
  }

  get lastIndex(): LogIndex {
    return this.start.index + this.entries.length;
  }

  get lastTerm(): Term {
    return this.termAt(this.lastIndex) ?? 0;
  }

  /** The latest configuration, committed or not. It is used as soon as it is appended (thesis §4.1). */
  get configuration(): PlacedConfiguration {
    return this.configurations.at(-1) ?? noConfiguration;
  }

  get previousConfiguration(): PlacedConfiguration {
    return this.configurations.at(-2) ?? noConfiguration;
  }

  /** The configuration after the entry at `index`, which must not be before the base. */
  configurationAt(index: LogIndex): PlacedConfiguration {
    return this.configurations.findLast((one) => one.index <= index) ?? noConfiguration;
  }

  /** Whether the log has all entries after this snapshot, in memory or on disk. */
  follows(snapshot: LogBase | null): boolean {
    return (snapshot?.index ?? 0) >= this.evicted.base.index;
  }

  entryAt(index: LogIndex): Entry | undefined {
    return this.entries.at(this.position(index));
  }

  /** Term of the entry at `index`, or of the base; undefined before the base and after the last entry. */
  termAt(index: LogIndex): Term | undefined {
    return index === this.start.index ? this.start.term : this.entries.termAt(this.position(index));
  }

  /** Like `termAt`, but also for evicted entries. */
  storedTermAt(index: LogIndex): Term | undefined {
    return this.termAt(index) ?? this.evicted.termAt(index);
  }

  /** The entries from `from` to `to`, both included. None if the first of them is compacted. */
  between(from: LogIndex, to: LogIndex): EntryList {
    if (from <= this.start.index) return new EntryList();
    return this.entries.slice(this.position(from), this.position(to) + 1);
  }

  /** Up to `maxCount` entries from `from` on with at most `maxBytes`, but at least one if there is one. */
  batch(from: LogIndex, maxBytes: number, maxCount: number): EntryBatch {
    if (from <= this.start.index) return EntryBatch.none;
    return this.entries.batch(this.position(from), maxBytes, maxCount);
  }

  /** Whether another log with this last entry is at least as up to date as this log (paper §5.4.1). */
  isUpToDate(lastIndex: LogIndex, lastTerm: Term): boolean {
    if (lastTerm !== this.lastTerm) return lastTerm > this.lastTerm;
    return lastIndex >= this.lastIndex;
  }

  /**
   * The last index up to `index` whose term is at most `term`. This is the last entry that the logs of a leader and a
   * follower may have in common, so the leader can skip the others (paper §5.3). The terms of compacted entries are unknown, so
   * any of those entries may match.
   */
  lastIndexOfTermAtMost(term: Term, index: LogIndex): LogIndex {
    let lowest = Math.min(index, Math.max(0, this.evicted.base.index - 1));
    let highest = Math.min(index, this.lastIndex);
    // Binary search, because terms never decrease along a log.
    while (lowest < highest) {
      const middle = Math.ceil((lowest + highest) / 2);
      if ((this.storedTermAt(middle) ?? 0) <= term) lowest = middle;
      else highest = middle - 1;
    }
    return lowest;
  }

  /** The lowest base with which the log keeps at most `maxEntries` and `maxBytes` of the entries up to `index`. */
  baseKeeping(maxEntries: number, maxBytes: number, index: LogIndex): LogIndex {
    let lowest = Math.max(this.start.index, index - maxEntries);
    let highest = index;
    while (lowest < highest) {
      const middle = Math.floor((lowest + highest) / 2);
      const size = this.entries.sizeBetween(this.position(middle + 1), this.position(index) + 1);
      if (size <= maxBytes) highest = middle;
      else lowest = middle + 1;
    }
    return lowest;
  }

  append(entries: Entries): void {
    const run = EntryBatch.of(entries);
    assertInvariant(
      run.length === 0 || run.indexAt(0) === this.lastIndex + 1,
      'the log has no gap',
    );
    this.entries.append(run);
    for (const entry of run.ofType('configuration')) this.noteConfiguration(entry);
  }

  /** Removes the entry at `from` and all after it, with their configurations. */
  truncate(from: LogIndex): void {
    assertInvariant(from > this.start.index, 'the log is truncated only after its base');
    this.entries.truncate(this.position(from));
    while (this.configuration.index >= from) this.configurations.pop();
  }

  /** Discards the entries up to `index`. Ignored if that entry is already compacted or does not exist. */
  compact(index: LogIndex): void {
    this.evict(index);
    this.evicted.drop(index);
  }

  /** Removes the entries up to `index` from memory. Ignored if that entry is not in memory. */
  evict(index: LogIndex): void {
    const term = this.termAt(index);
    if (term === undefined) return;
    for (let from = this.start.index + 1; from <= index; from = this.evicted.lastIndex + 1) {
      const spanTerm = this.termAt(from) ?? 0;
      const last = Math.max(from, this.lastIndexOfTermAtMost(spanTerm, index));
      const size = this.entries.sizeBetween(this.position(from), this.position(last) + 1);
      this.evicted.add({ index: last, term: spanTerm, size });
    }
    this.entries.drop(this.position(index) + 1);
    this.start = { index, term };
    const inForce = this.configurations.findLastIndex((one) => one.index <= index);
    this.configurations.splice(0, inForce);
  }

  /** Discards all entries. The log continues after this snapshot. */
  beginAnew({ index, term, configuration }: SnapshotMeta): void {
    this.start = { index, term };
    this.evicted = new EvictedEntries(this.start);
    this.entries = new EntryList();
    this.configurations.splice(0, Infinity, configuration);
  }

  private position(index: LogIndex): number {
    return index - this.start.index - 1;
  }

  private noteConfiguration({ index, data }: Entry): void {
    this.configurations.push({ ...decodeConfiguration(data), index });
  }
}
