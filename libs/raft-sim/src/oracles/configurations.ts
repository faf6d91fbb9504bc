import type { Configuration, Entry, Member } from '@quorate/raft';
import { decodeConfiguration, majority, voters } from '@quorate/raft/internals';
import type { Journal } from '../journal.js';
import { rules } from './rules.js';
import type { Step, Subject } from './subject.js';

/** Checks membership changes: one voter at a time (thesis §4.1), or joint consensus (§4.3). */
export class Configurations {
  constructor(private readonly journal: Journal) {}

  stepped({ subject, effects }: Step): void {
    const { core } = subject;
    if (effects.events.some(({ type }) => type === 'log-truncated')) this.truncated(subject);
    if (core.role !== 'leader') return;
    for (const entry of effects.write?.entries ?? []) {
      if (entry.type === 'configuration' && entry.term === core.term) this.begun(subject, entry);
    }
  }

  private truncated({ id, core: { log, configuration } }: Subject): void {
    const { index } = configuration;
    if (index <= log.base.index) return;
    if (log.between(index, index).at(0)?.type === 'configuration') return;
    this.journal.violate(
      rules.lastConfiguration,
      `${id} uses the truncated configuration ${index}`,
    );
  }

  private begun(leader: Subject, entry: Entry): void {
    const { id, core } = leader;
    const previous = core.log.configurationAt(entry.index - 1);
    if (previous.index === 0) return;
    const hasOwnCommitted = core.log.termAt(core.commitIndex) === core.term;
    if (previous.index > core.commitIndex || !hasOwnCommitted) {
      const detail = `${id} starts configuration ${entry.index} with commit index ${core.commitIndex}, after configuration ${previous.index}`;
      this.journal.violate(rules.oneChange, detail);
    }
    const old = previous;
    const next = decodeConfiguration(entry.data);
    const change = `configuration ${entry.index} of ${id} after ${previous.index}`;
    if (old.outgoing !== null) this.ends(old, next, change);
    else if (next.outgoing !== null) this.begins(old, next.outgoing, change);
    else if (!overlap(old, next)) {
      const detail = `${change}: they have majorities without a common voter`;
      this.journal.violate(rules.majoritiesOverlap, detail);
    }
  }

  /** A joint configuration must contain the old one unchanged. */
  private begins(old: Configuration, outgoing: readonly Member[], change: string): void {
    if (areEqual(outgoing, old.members)) return;
    this.journal.violate(
      rules.jointConsensus,
      `${change} does not contain the old configuration unchanged`,
    );
  }

  /** The configuration after a joint one must be its new half, unchanged. */
  private ends(joint: Configuration, next: Configuration, change: string): void {
    if (next.outgoing === null && areEqual(next.members, joint.members)) return;
    this.journal.violate(
      rules.jointConsensus,
      `${change} is not the new half of the joint configuration`,
    );
  }
}

/** Whether every majority of one configuration shares a voter with every majority of the other. */
function overlap(one: Configuration, other: Configuration): boolean {
  const a = voters(one).map(({ incarnation }) => incarnation);
  const b = voters(other).map(({ incarnation }) => incarnation);
  const all = new Set([...a, ...b]);
  return majority(a.length) + majority(b.length) > all.size;
}

/** Members are JSON in the log, too. */
function areEqual(one: readonly Member[], other: readonly Member[]): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}
