import type {
  Configuration,
  Entry,
  LogIndex,
  PlacedConfiguration,
  SnapshotInfo,
  Term,
} from '@quorate/raft';
import { decodeConfiguration, isQuorum, noConfiguration } from '@quorate/raft/internals';
import type { Journal } from '../journal.js';
import { type Volume, isSameEntry } from '../world/volume.js';
import { rules } from './rules.js';
import type { Step, Subject } from './subject.js';

/** Checks that committed entries never change (paper §5.3, §5.4). */
export class Commits {
  /** The committed log of the cluster: entries[i] has index i + 1. */
  readonly entries: Entry[] = [];
  /** The term in which each entry was committed. It never decreases along the log. */
  private readonly committedIn: Term[] = [];
  /** The latest committed configuration. */
  configuration: PlacedConfiguration = noConfiguration;
  private previousConfiguration: Configuration = noConfiguration;
  private readonly volumes = new Map<string, Volume>();
  /** The current leaders. They must have what others commit. */
  private readonly leading = new Set<Subject>();
  /** The last index that each process has passed to its state machine. */
  private readonly told = new WeakMap<Subject, LogIndex>();

  constructor(private readonly journal: Journal) {}

  get lastIndex(): LogIndex {
    return this.entries.length;
  }

  addVolume(volume: Volume): void {
    this.volumes.set(volume.incarnation, volume);
  }

  /** @returns the entries that no node had committed before */
  stepped(step: Step): readonly Entry[] {
    for (const task of step.effects.snapshots) {
      if (task.type === 'restore') this.isCommitted(step.subject, task.snapshot);
    }
    const committed = [...step.effects.committed];
    this.rises(step, committed);
    const fresh = committed.filter((entry) => this.isFresh(step.subject, entry));
    for (const entry of fresh) this.add(entry, step.subject.core.term);
    const last = fresh.at(-1);
    if (last !== undefined) this.isAtMajority(step, last);
    this.leadersAreComplete(step, last !== undefined);
    return fresh;
  }

  /** A snapshot must match the committed log at its index. */
  private isCommitted({ id }: Subject, { index, term, configuration }: SnapshotInfo): void {
    const known = this.entries[index - 1];
    const placed = this.entries.findLast(
      (entry) => entry.type === 'configuration' && entry.index <= index,
    );
    if (known?.term === term && placed?.index === configuration.index) return;
    const detail = `${id} restores a snapshot of ${index}@${term} with configuration ${configuration.index}, but ${known?.index}@${known?.term} with configuration ${placed?.index} was committed`;
    this.journal.violate(rules.stateMachineSafety, detail);
  }

  private rises({ subject, before, effects }: Step, committed: readonly Entry[]): void {
    const { id, core } = subject;
    const { commitIndex, lastIndex } = core;
    // After a start, the first step passes on all entries after the snapshot that were already known to be
    // committed.
    const restored = effects.snapshots.findLast((task) => task.type === 'restore')?.snapshot.index;
    const told = restored ?? this.told.get(subject) ?? core.snapshot?.index ?? 0;
    this.told.set(subject, commitIndex);
    const inOrder = committed.every(({ index }, i) => index === told + 1 + i);
    const rises = inOrder && commitIndex === told + committed.length;
    if (rises && commitIndex >= before.commitIndex && commitIndex <= lastIndex) return;
    const detail = `the commit index of ${id} changed from ${before.commitIndex} to ${commitIndex}. It had passed on entries up to ${told} and now passes on ${committed.length}; its log ends at ${lastIndex}`;
    this.journal.violate(rules.commitRises, detail);
  }

  private isFresh({ id }: Subject, entry: Entry): boolean {
    const known = this.entries[entry.index - 1];
    if (known === undefined) return true;
    if (!isSameEntry(known, entry)) {
      const detail = `${id} commits ${entry.index}@${entry.term}, but ${known.index}@${known.term} was committed there`;
      this.journal.violate(rules.stateMachineSafety, detail);
    }
    return false;
  }

  private add(entry: Entry, term: Term): void {
    this.entries.push(entry);
    this.committedIn.push(term);
    this.journal.counts.entriesCommitted++;
    if (entry.type !== 'configuration') return;
    this.journal.counts.configurationsCommitted++;
    this.previousConfiguration = this.configuration;
    this.configuration = { ...decodeConfiguration(entry.data), index: entry.index };
  }

  /** The first node that commits an entry is a leader that has counted a majority. Checks this majority. */
  private isAtMajority({ subject: { id, core } }: Step, { index, term }: Entry): void {
    if (term !== core.term) {
      const detail = `${id} is the first to commit ${index}@${term}, in term ${core.term}`;
      this.journal.violate(rules.ownTermCommit, detail);
    }
    // The step may have committed the entry with one configuration and then started the next.
    const counted = [core.configuration, this.configuration, this.previousConfiguration];
    if (counted.some((configuration) => this.isHeldByQuorum(configuration, index, term))) return;
    const detail = `${id} commits ${index}@${term}, which is on the disks of no majority`;
    this.journal.violate(rules.majorityCommit, detail);
  }

  private isHeldByQuorum(configuration: Configuration, index: number, term: number): boolean {
    return isQuorum(
      configuration,
      ({ incarnation }) => this.volumes.get(incarnation)?.holds(index, term) === true,
    );
  }

  private leadersAreComplete({ subject, before }: Step, isFresh: boolean): void {
    const { core } = subject;
    const leads = core.role === 'leader';
    if (leads) this.leading.add(subject);
    else this.leading.delete(subject);
    if (leads && (before.role !== 'leader' || before.term !== core.term)) this.isComplete(subject);
    if (!isFresh) return;
    for (const leader of this.leading) {
      if (leader.core.term > core.term) this.isComplete(leader);
    }
  }

  /**
   * A leader needs all entries that were committed in earlier terms. If it has the last of them, it has all,
   * because logs match.
   */
  private isComplete({ id, core }: Subject): void {
    const needed = this.committedIn.findLastIndex((term) => term < core.term);
    const last = this.entries[needed];
    if (last === undefined || last.index < core.log.base.index) return;
    if (core.log.termAt(last.index) === last.term) return;
    const detail = `${id} leads term ${core.term} without the committed entry ${last.index}@${last.term}`;
    this.journal.violate(rules.leaderCompleteness, detail);
  }
}
