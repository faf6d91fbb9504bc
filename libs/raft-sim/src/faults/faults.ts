import type { Span } from '../time/random.js';
import { clockFaults } from './clock-faults.js';
import { clusterFaults } from './cluster-faults.js';
import { diskFaults } from './disk-faults.js';
import type { FaultKind } from './fault-kinds.js';
import type { Fault, FaultContext } from './fault.js';
import { networkFaults } from './network-faults.js';
import { nodeFaults } from './node-faults.js';

const faults: Readonly<Record<FaultKind, Fault>> = {
  ...clockFaults,
  ...clusterFaults,
  ...diskFaults,
  ...networkFaults,
  ...nodeFaults,
};

export interface FaultsOptions {
  /** The kinds of faults in this run. */
  readonly kinds: readonly FaultKind[];
  /** Virtual milliseconds between two faults. */
  readonly everyMs: Span;
}

/** Injects random faults, also several at the same time, until all are healed. */
export class Faults {
  private readonly ends = new Set<() => void>();
  private healed = false;

  constructor(
    private readonly context: FaultContext,
    private readonly options: FaultsOptions,
  ) {}

  start(): void {
    const { cluster, random } = this.context;
    cluster.world.timeline.after(random.between(this.options.everyMs), () => {
      if (this.healed) return;
      this.inject(random.pick(this.options.kinds));
      this.start();
    });
  }

  /** Ends all faults, and starts no more. */
  heal(): void {
    this.healed = true;
    for (const end of [...this.ends]) end();
  }

  private inject(kind: FaultKind): void {
    const { cluster, random } = this.context;
    const { timeline, journal } = cluster.world;
    const fault = faults[kind];
    const lastsMs = random.early(fault.lastsMs);
    const heal = fault.inject(this.context);
    if (heal === null) return;
    journal.counts.faults[kind]++;
    journal.log('FAULT', () => `${kind}, ${lastsMs.toFixed(0)} ms`);
    const end = () => {
      if (!this.ends.delete(end)) return;
      journal.log('FAULT', () => `${kind} ends`);
      heal();
    };
    this.ends.add(end);
    timeline.after(lastsMs, end);
  }
}
