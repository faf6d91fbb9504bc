import type {
  LogIndex,
  Member,
  NodeId,
  PlacedConfiguration,
  SnapshotMeta,
  StorageFault,
} from '@quorate/raft';
import type { Core, CoreStatus, Effects, Input, RaftCore } from '@quorate/raft/internals';
import type { Instant } from '../oracles/subject.js';

/** A core that reports each step before its effects are carried out. */
export class WatchedCore implements Core {
  constructor(
    private readonly core: RaftCore,
    private readonly stepped: (before: Instant, input: Input, effects: Effects) => void,
  ) {}

  step(now: number, input: Input, wall: number): Effects {
    const { role, term, commitIndex, lastIndex } = this.core;
    const effects = this.core.step(now, input, wall);
    this.stepped({ role, term, commitIndex, lastIndex }, input, effects);
    return effects;
  }

  get configuration(): PlacedConfiguration {
    return this.core.configuration;
  }

  get leader(): NodeId | null {
    return this.core.leader;
  }

  get term(): number {
    return this.core.term;
  }

  get storageFault(): StorageFault | null {
    return this.core.storageFault;
  }

  get leaving(): readonly Member[] {
    return this.core.leaving;
  }

  nextDeadline(): number {
    return this.core.nextDeadline();
  }

  snapshotMeta(index: LogIndex): SnapshotMeta {
    return this.core.snapshotMeta(index);
  }

  staleness(now: number, wall: number, appliedIndex: LogIndex): number {
    return this.core.staleness(now, wall, appliedIndex);
  }

  status(now: number): CoreStatus {
    return this.core.status(now);
  }
}
