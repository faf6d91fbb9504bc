import { LogQuery } from '@quorate/contract';
import { errorBody, HttpError } from '@quorate/http';
import { encodeCommand, KvStateMachine } from '@quorate/kv';
import type { LoggedEntry } from '@quorate/raft';
import { LogView } from '@quorate/raft/internals';
import { type Job, runJob } from '@quorate/raft-sim/job';
import {
  type Cluster,
  decodeCommand,
  type Process,
  safetyRules,
  type Spectator,
  Timeline,
} from '@quorate/raft-sim/parts';
import { logPage, nodeStatus, TraceService } from '@quorate/services';
import { type ClusterAnswer, type ClusterRequest, type SafetyViolation } from '../protocol.js';
import { json, queryIn } from './messages.js';
import { describeProcess, type Run, type WatchedMachine, type WatchedNode } from './run.js';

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
    const watched = this.machines.find(({ id }) => id === node)?.node;
    if (node !== null && !watched) return Promise.resolve(null);
    if (method === 'HEAD') return Promise.resolve(json(null));
    if (method === 'GET' && pathname === '/log' && watched) {
      return Promise.resolve(
        json(logPage(watched.raft, watched.store, queryIn(request, LogQuery))),
      );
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

/** Lets a simulation run only as far as the page wants, although `simulate` runs its time itself. */
class PacedTimeline extends Timeline {
  #limit = 0;
  #continueRun: () => void = () => undefined;
  #reachedLimit: () => void = () => undefined;
  #hasStopped = false;

  /**
   * @param settled see `Timeline`
   * @param isBroken whether a rule is broken. Time stops there for ever, so that the page shows this moment.
   */
  constructor(
    settled: (() => Promise<void>) | undefined,
    private readonly isBroken: () => boolean,
  ) {
    super(settled);
  }

  get isOver(): boolean {
    return this.#hasStopped;
  }

  /** Lets time pass until `moment`. Resolves there, or earlier if the run is over. */
  async paceTo(moment: number): Promise<void> {
    if (this.#hasStopped || moment < this.#limit) return;
    this.#limit = moment;
    await new Promise<void>((resolve) => {
      this.#reachedLimit = resolve;
      this.#continueRun();
    });
  }

  /** The simulation has ended. */
  stop(): void {
    this.#hasStopped = true;
    this.#reachedLimit();
  }

  override async runUntil(end: number, isOver: () => boolean): Promise<void> {
    for (;;) {
      const to = Math.min(end, this.#limit);
      await super.runUntil(to, isOver);
      if (this.isBroken()) {
        this.stop();
        await new Promise(() => undefined);
      }
      if (isOver() || to === end) return;
      if (to < this.#limit) continue;
      const raised = new Promise<void>((resolve) => (this.#continueRun = resolve));
      this.#reachedLimit();
      await raised;
    }
  }
}

/** Shows the node of a process of the simulator. */
class ProcessView implements WatchedNode {
  readonly trace: TraceService;
  /** The simulator has a state machine of its own, so the page finds no keys here. */
  readonly store = new KvStateMachine();
  readonly raft: WatchedNode['raft'];

  constructor(
    private readonly process: Process,
    readonly run: string,
  ) {
    const log = { value: new KeyLogView(process.core.log) };
    const raft = Object.create(process.raft, { log }) as Process['raft'];
    this.raft = raft;
    this.trace = new TraceService(raft, run);
  }

  get status() {
    return nodeStatus(this.raft.status, this.process.ledger.size, null);
  }
}

/** The simulator's commands as those of the key-value store, which the page can read. */
class KeyLogView extends LogView {
  override entries(...range: Parameters<LogView['entries']>): readonly LoggedEntry[] {
    return super.entries(...range).map((entry) => {
      return entry.command === null ? entry : { ...entry, command: asKeyCommand(entry.command) };
    });
  }
}

function asKeyCommand(data: Uint8Array): Uint8Array {
  const { key, action } = decodeCommand(data);
  const name = `key ${key}`;
  if (action.type === 'remove' || action.value === null) {
    return encodeCommand({ type: 'remove', key: name });
  }
  return encodeCommand({ type: 'set', key: name, value: Buffer.from(String(action.value)) });
}
