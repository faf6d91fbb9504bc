import type { LogStore, NodeId, StoredState } from '@quorate/raft';
import type { RaftCore } from '@quorate/raft/internals';
import { Journal } from '../journal.js';
import type { Timeline } from '../time/timeline.js';
import { Volume, WatchedLog } from '../world/volume.js';
import { Commits } from './commits.js';
import { Elections } from './elections.js';
import { Logs } from './logs.js';
import { type Rule, rules } from './rules.js';
import { watchSteps } from './watch-steps.js';

/** The first violation of a rule. */
export interface FirstViolation {
  readonly detail: string;
  /** Virtual milliseconds. */
  readonly at: number;
}

/** The safety properties in figure 3 of the paper. */
export const safetyRules = {
  'Election Safety': rules.electionSafety,
  'Leader Append-Only': rules.leaderAppendOnly,
  'Log Matching': rules.logMatching,
  'Leader Completeness': rules.leaderCompleteness,
  'State Machine Safety': rules.stateMachineSafety,
} as const;

export type SafetyRule = keyof typeof safetyRules;

/** Keeps the first violation of each rule, while the simulator ends a run at the first of all. */
class Violations extends Journal {
  readonly found = new Map<Rule, FirstViolation>();

  override violate(rule: Rule, detail: string): void {
    if (!this.found.has(rule)) this.found.set(rule, { detail, at: this.now });
  }
}

/** Checks after every step of whole nodes whether the safety properties still hold. */
export class SafetyWatch {
  private readonly violations: Violations;
  private readonly elections: Elections;
  private readonly logs: Logs;
  private readonly commits: Commits;
  private readonly volumes = new Map<NodeId, Volume>();

  constructor(timeline: Timeline) {
    this.violations = new Violations(timeline, 1);
    this.elections = new Elections(this.violations);
    this.logs = new Logs(this.violations);
    this.commits = new Commits(this.violations);
  }

  /** null while the rule holds. */
  violationOf(rule: SafetyRule): FirstViolation | null {
    return this.violations.found.get(safetyRules[rule]) ?? null;
  }

  /** Watches the log store of a node. */
  log(id: NodeId, log: LogStore): LogStore {
    return new WatchedLog(log, (stored) => this.opened(id, stored));
  }

  /** Watches the core of a node whose log is open. Returns the same core. */
  core(id: NodeId, core: RaftCore): RaftCore {
    const volume = this.volumes.get(id);
    if (volume === undefined) throw new Error(`the log of ${id} is not watched`);
    watchSteps({ id, core, volume }, (step) => {
      this.elections.stepped(step);
      this.logs.stepped(step);
      this.commits.stepped(step);
    });
    return core;
  }

  private opened(id: NodeId, stored: StoredState): Volume {
    const known = this.volumes.get(id);
    const { incarnation } = stored.identity;
    const volume = known?.incarnation === incarnation ? known : new Volume(incarnation);
    if (volume !== known) {
      if (known !== undefined) known.isLost = true;
      this.volumes.set(id, volume);
      this.logs.addVolume(volume);
      this.commits.addVolume(volume);
    }
    volume.recovered(stored);
    return volume;
  }
}
