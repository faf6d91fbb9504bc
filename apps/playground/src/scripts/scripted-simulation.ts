import type { LogEntry } from '@quorate/contract';
import { HttpError } from '@quorate/http';
import { encodeCommand, KvStateMachine } from '@quorate/kv';
import type { Entry, RaftNode } from '@quorate/raft';
import { encodeConfiguration, FileLog } from '@quorate/raft/internals';
import { Lifetime } from '@quorate/raft-sim/parts';
import { logPage } from '@quorate/services';
import { onlyObserves } from '../cluster/cluster-requests.js';
import type { Machine } from '../cluster/machine.js';
import { type Setup, urlOf } from '../cluster/run.js';
import { volume } from '../cluster/running-node.js';
import { type NodeEvent, Simulation } from '../cluster/simulation.js';
import type { ClusterAnswer, ClusterRequest, Details, Intervention } from '../protocol.js';
import { type ScriptProgress, scriptSpeeds } from './progress.js';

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
    const node = this.machine(id)?.node;
    return node ? logPage(node.raft, node.store, {}).entries : [];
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

/** For each node, the terms of its entries. */
export type StoredLogs = Readonly<Record<string, readonly number[]>>;

const incarnationOf = ({ raftPort }: Machine) => String(raftPort).padStart(16, '0');

/** Writes these logs to the disks, before the nodes start. All nodes are in the highest term of any entry. */
async function storeLogs(cluster: Simulation, logs: StoredLogs): Promise<void> {
  const { machines, timeline } = cluster;
  const hardState = { term: Math.max(...Object.values(logs).flat()), votedFor: null };
  // Without them, the first leader would append an entry that switches them on.
  const { features } = new KvStateMachine();
  const members = machines.map((machine) => ({
    id: machine.id,
    address: machine.address,
    incarnation: incarnationOf(machine),
    role: 'voter' as const,
    promote: false,
    attributes: { http: urlOf(machine.id) },
  }));

  function entryOf(term: number, position: number, terms: readonly number[]): Entry {
    const index = position + 1;
    if (index === 1) {
      const data = encodeConfiguration({ members, outgoing: null, features });
      return { index, term, type: 'configuration', data };
    }
    if (terms[position - 1] !== term) return { index, term, type: 'noop', data: new Uint8Array() };
    const data = encodeCommand({ type: 'set', key: 'x', value: Buffer.from(String(index)) });
    return { index, term, type: 'command', data };
  }

  async function store(machine: Machine): Promise<void> {
    const files = new FileLog({
      ...volume,
      files: machine.disk.filesFor(new Lifetime(timeline)),
      newIncarnation: () => incarnationOf(machine),
    });
    // The safety checks must know what is on the disk.
    const log = cluster.safety.log(machine.id, files);
    await log.open(machine.id);
    await log.adopt('0'.repeat(16));
    const entries = (logs[machine.id] ?? []).map(entryOf);
    await log.write([{ id: 1, hardState, base: null, commit: 0, entries }]);
    await log.close();
  }

  // The disks work only while the cluster's time passes.
  let isOver = false;
  const stored = Promise.all(machines.map(store)).finally(() => (isOver = true));
  await Promise.all([stored, cluster.runUntil(Infinity, () => isOver)]);
}
