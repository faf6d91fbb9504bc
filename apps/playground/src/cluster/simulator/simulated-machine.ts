import type { NodeProcess, ProcessState } from '@quorate/contract';
import type { Cluster, Process } from '@quorate/raft-sim/parts';
import { startTime } from '../../protocol.js';
import type { WatchedMachine } from '../run.js';
import { ProcessView } from './process-view.js';

type SimNode = Cluster['nodes'][number];

/** Shows one machine of the simulator. */
export class SimulatedMachine implements WatchedMachine {
  private latest: ProcessView | null = null;
  private startedAt: number | null = null;
  private starts = 0;

  constructor(
    private readonly sim: SimNode,
    /** The time of the simulation. */
    private readonly now: () => number,
  ) {}

  get id(): string {
    return this.sim.id;
  }

  get node(): ProcessView | null {
    const { latest, sim } = this;
    return sim.process !== null && latest?.process === sim.process ? latest : null;
  }

  get isPaused(): boolean {
    return this.sim.lifetime?.isAwake === false;
  }

  /** A process of this machine starts. */
  watch(process: Process): void {
    this.starts++;
    this.startedAt = startTime + this.now();
    this.latest = new ProcessView(process, `${this.id}.${this.starts}`);
  }

  describe(): NodeProcess {
    const { id, state, startedAt, starts } = this;
    const port = Number(this.sim.address.split(':')[1]);
    return {
      id,
      state,
      pid: null,
      url: `http://${id}`,
      httpPort: port,
      raftPort: port,
      startedAt,
      restarts: Math.max(0, starts - 1),
      exitCode: null,
      exitSignal: state === 'exited' && starts > 0 ? 'simulated crash' : null,
      log: [],
    };
  }

  private get state(): ProcessState {
    const { lifetime, process } = this.sim;
    if (lifetime === null) return 'exited';
    if (process === null) return 'starting';
    return this.isPaused ? 'paused' : 'running';
  }
}
