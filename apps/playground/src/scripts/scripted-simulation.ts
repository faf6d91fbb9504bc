import type { LogEntry } from '@quorate/contract';
import { HttpError } from '@quorate/http';
import type { RaftNode } from '@quorate/raft';
import { logPage } from '@quorate/services';
import { onlyObserves } from '../cluster/cluster-requests.js';
import type { Setup } from '../cluster/setup.js';
import { type NodeEvent, Simulation } from '../cluster/simulation.js';
import type { ClusterAnswer, ClusterRequest, Details, Intervention } from '../protocol.js';
import { type ScriptProgress, scriptSpeeds } from './progress.js';
import { storeLogs, type StoredLogs } from './stored-logs.js';

/** Must depend only on what events change, never on the time itself: otherwise the speed would change the run. */
export type Condition = (cluster: ScriptedSimulation) => boolean;

/** An action, which takes no time, or a wait. */
export type Move =
  | { readonly act: (cluster: ScriptedSimulation) => void }
  | { readonly until: Condition; readonly speed: number };

export interface ScriptStep {
  readonly moves: readonly (Move | readonly Move[])[];
  /** After the last move, time stops at the first event at which this holds. */
  readonly goal: Condition;
}

/** What happens to a cluster, from one stop to the next. The first step prepares the cluster. */
export interface Script {
  readonly setup: Setup;
  /** What the disks contain at the start. By default they are empty. */
  readonly logs?: StoredLogs;
  readonly steps: readonly ScriptStep[];
}

/** A step that needs more of the cluster's time will not reach its goal. */
const longestStepMs = 10_000;

/** What a client of a script was told. `text` is the body, or names the error. */
interface Reply {
  readonly ok: boolean;
  readonly text: string;
}

/** A simulation that follows a script. The run is the same however its time is divided into calls of `runUntil`. */
export class ScriptedSimulation extends Simulation {
  progress: ScriptProgress = { step: 0, state: 'playing' };
  /** The reply to each call, by the name of the call. It is missing while the client waits. */
  readonly replies = new Map<string, Reply>();
  /** Whether the time of the latest `wait` move has passed. */
  hasWaited = false;
  #moves: Move[] = [];
  #eventsBeforeStep = 0;
  #deadline = Infinity;

  /** @param settled see `Timeline` */
  constructor(
    private readonly script: Script,
    settled?: () => Promise<void>,
  ) {
    super(script.setup, settled);
  }

  /** The speed at which the script wants to be watched now; undefined after it was left. */
  get speed(): number | undefined {
    if (this.progress.state === 'left') return undefined;
    return this.#moves.find((move) => 'until' in move)?.speed ?? 0;
  }

  get eventsOfStep(): readonly NodeEvent[] {
    return this.events.slice(this.#eventsBeforeStep);
  }

  /** undefined while the node is down. */
  status(id: string): RaftNode<unknown>['status'] | undefined {
    return this.machine(id)?.node?.raft.status;
  }

  /** Empty while the node is down. */
  log(id: string): readonly LogEntry[] {
    const raft = this.machine(id)?.node?.raft;
    return raft === undefined ? [] : logPage(raft, {}).entries;
  }

  /** The value of the only key that a script writes. undefined before the node has applied one, and while it is down. */
  value(id: string): string | undefined {
    const keys = this.machine(id)?.node?.store.keys;
    const [key] = keys?.keys() ?? [];
    const stored = key === undefined ? undefined : keys?.get(key);
    return stored && Buffer.from(stored.value).toString();
  }

  override takeDetails(): Details {
    const values = new Map(this.machines.map(({ id }) => [id, this.value(id)]));
    return { ...super.takeDetails(), values };
  }

  /** Sends a request as a client, and notes its reply. Never rejects. */
  async call(name: string, request: ClusterRequest): Promise<void> {
    this.replies.delete(name);
    try {
      const answer = await super.answer(request);
      const text = Buffer.from(answer?.body ?? '').toString();
      this.replies.set(name, { ok: answer !== null, text });
    } catch (error) {
      const text = error instanceof HttpError ? error.body.code : String(error);
      this.replies.set(name, { ok: false, text });
    }
  }

  /** After a visitor has changed the cluster, the texts of the script may be wrong. So that ends it. */
  override answer(request: ClusterRequest): Promise<ClusterAnswer | null> {
    if (!onlyObserves(request)) this.#leave();
    return super.answer(request);
  }

  override intervene(action: Intervention): void {
    this.#leave();
    super.intervene(action);
  }

  override async begin(): Promise<void> {
    await this.prepare();
    if (this.script.logs) await storeLogs(this, this.script.logs);
    await super.begin();
    this.#beginStep(0);
  }

  /** Returns early at the goal of a step. The next call that lets time pass begins the next step. */
  override async runUntil(time: number, isOver: () => boolean = () => false): Promise<void> {
    const { step, state } = this.progress;
    if (state === 'stopped' && time > this.timeline.now) this.#beginStep(step + 1);
    if (this.#moves.length === 0) return super.runUntil(time, isOver);
    for (let move = this.#moves[0]; move !== undefined; move = this.#moves[0]) {
      if ('act' in move) move.act(this);
      else {
        const { until } = move;
        await super.runUntil(Math.min(time, this.#deadline), () => until(this) || isOver());
        if (!until(this)) {
          if (this.timeline.now >= this.#deadline) this.#leave();
          return;
        }
      }
      this.#moves.shift();
    }
    this.progress = { ...this.progress, state: 'stopped' };
  }

  /** Ends the script and what a visitor could not undo: its losses of messages and its choice of timeouts. */
  #leave(): void {
    if (this.progress.state === 'left') return;
    this.progress = { ...this.progress, state: 'left' };
    this.#moves = [];
    this.loses = null;
    for (const machine of this.machines) machine.electionTimeoutMs = null;
  }

  #beginStep(step: number): void {
    const next = this.script.steps[step];
    if (next === undefined) {
      this.#leave();
      return;
    }
    this.progress = { step, state: 'playing' };
    this.#moves = [...next.moves.flat(), { until: next.goal, speed: scriptSpeeds.slow }];
    this.#eventsBeforeStep = this.events.length;
    this.#deadline = this.timeline.now + longestStepMs;
  }
}
