import { LogQuery } from '@quorate/contract';
import { errorBody, HttpError } from '@quorate/http';
import { type Job, runJob } from '@quorate/raft-sim/job';
import { type Cluster, type Process, safetyRules, type Spectator } from '@quorate/raft-sim/parts';
import { logPage } from '@quorate/services';
import { type ClusterAnswer, type ClusterRequest, type SafetyViolation } from '../../protocol.js';
import { json, queryIn } from '../messages.js';
import { describeProcess, type Run, type WatchedMachine } from '../run.js';
import { PacedTimeline } from './paced-timeline.js';
import { ProcessView } from './process-view.js';

/** A run of `npm run sim`, with the same events at the same times. The page can watch it, but not change it. */
export class SimulatorRun implements Run, Spectator {
  readonly timeline: PacedTimeline;
  machines: readonly WatchedMachine[] = [];
  readonly #views = new WeakMap<Process, ProcessView>();
  #cluster: Cluster | null = null;

  /** @param settled see `Timeline` */
  constructor(
    private readonly job: Job,
    settled?: () => Promise<void>,
  ) {
    this.timeline = new PacedTimeline(settled, () => this.#violation !== null);
  }

  get isOver(): boolean {
    return this.timeline.isOver;
  }

  get violations(): readonly SafetyViolation[] {
    const violation = this.#violation;
    if (violation === null) return [];
    const { rule, detail, at } = violation;
    const known = Object.entries(safetyRules).find(([, one]) => one === rule);
    return [{ rule: known?.[0] ?? rule.name, detail, at }];
  }

  async begin(): Promise<void> {
    const ended = runJob(this.job, this).then(() => this.timeline.stop());
    while (!this.isOver && this.machines.every(({ node }) => node === null)) {
      await Promise.race([ended, this.runUntil(this.timeline.now + 1)]);
    }
  }

  runUntil(time: number): Promise<void> {
    return this.timeline.paceTo(time);
  }

  intervene(): void {
    // The page offers no interventions without details.
  }

  takeDetails(): null {
    return null;
  }

  answer(request: ClusterRequest): Promise<ClusterAnswer | null> {
    const { node, method, path } = request;
    const { pathname } = new URL(path, 'http://node');
    const raft = this.machines.find(({ id }) => id === node)?.node?.raft;
    if (node !== null && raft === undefined) return Promise.resolve(null);
    if (method === 'HEAD') return Promise.resolve(json(null));
    if (method === 'GET' && pathname === '/log' && raft !== undefined) {
      return Promise.resolve(json(logPage(raft, queryIn(request, LogQuery))));
    }
    const message =
      'This is a run of the simulator. You can watch it, but not change it. Start a new cluster for that.';
    return Promise.reject(new HttpError(409, errorBody('simulator-run', message)));
  }

  // --- for the simulator ---------------------------------------------------------------------------

  clusterCreated(cluster: Cluster): void {
    this.#cluster = cluster;
    const views = this.#views;
    this.machines = cluster.nodes.map((machine) => ({
      id: machine.id,
      get node() {
        return (machine.process && views.get(machine.process)) ?? null;
      },
      get isPaused() {
        return machine.isPaused;
      },
      describe: () => describeProcess(machine, 'simulated crash'),
    }));
  }

  processStarted(process: Process): void {
    const machine = this.#cluster?.node(process.id);
    if (machine === undefined) throw new Error(`there is no machine ${process.id}`);
    this.#views.set(process, new ProcessView(process, `${machine.id}.${machine.starts}`));
  }

  get #violation() {
    return this.#cluster?.world.journal.violation ?? null;
  }
}
