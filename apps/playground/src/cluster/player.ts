import type { Job } from '@quorate/raft-sim/job';
import {
  type Act,
  type ClusterRequest,
  type FromWorker,
  type Report,
  startTime,
  type ToWorker,
} from '../protocol.js';
import { nextTask, realNow, sleep } from './real-time.js';
import { activityOf, type Run } from './run.js';
import { Server } from './server.js';
import { simulateGlobals } from './simulated-globals.js';
import { Simulation } from './simulation.js';

/** Time between two reports of a running cluster: one frame of the screen. */
const frameMs = 16;
/** Time between two updates of the page's sockets. */
const updateMs = 50;
/** The most that a slow browser runs at once, ms of the cluster's time at normal speed. */
const mostMs = 4 * frameMs;
/** The most events in one step. */
const mostEvents = 1_000;
/** How long a run waits for the page to connect to its nodes, ms. */
const watchedWithinMs = 2_000;

/** Before the moment at which a repeated run pauses, the page misses nothing for so long, although nodes restart, ms. */
const wellKnownMs = 3_000;

/** Runs one simulation after another, and lets the page control their time. */
export class Player {
  private inbox: ToWorker[] = [];
  private outbox: FromWorker[] = [];
  private current: Run = new Simulation({ seed: 0 });
  private server = new Server(this.current, (message) => this.outbox.push(message));
  private number = 0;
  private speed = 0;
  private repeating = false;
  private reportedAt = -1;
  private wake: () => void = () => undefined;

  constructor(private readonly report: (report: Report) => void) {}

  receive(message: ToWorker): void {
    this.inbox.push(message);
    this.wake();
  }

  /** Never ends. */
  async run(): Promise<never> {
    let before = realNow();
    let updatedAt = 0;
    for (;;) {
      for (let next = this.inbox.shift(); next !== undefined; next = this.inbox.shift()) {
        await this.handle(next);
      }
      const now = realNow();
      const elapsed = Math.min(now - before, mostMs) * this.speed;
      before = now;
      if (elapsed > 0) await this.runFor(elapsed);
      if (this.speed === 0 || now - updatedAt >= updateMs) {
        this.server.update();
        updatedAt = now;
      }
      this.post();
      await Promise.race([
        this.speed === 0 ? new Promise(() => undefined) : sleep(frameMs - (realNow() - now)),
        new Promise<void>((resolve) => (this.wake = resolve)),
      ]);
      if (this.speed === 0) before = realNow();
    }
  }

  private async handle(message: ToWorker): Promise<void> {
    switch (message.type) {
      case 'open':
        return this.open(message);
      case 'request':
        return this.answer(message.id, message.request);
      case 'connect':
        this.server.connect(message.socket, message.node);
        return;
      case 'emit':
        this.server.heard(message.socket, message.name, message.message);
        return;
      case 'close':
        this.server.close(message.socket);
        return;
      case 'speed':
        this.setSpeed(message.speed);
        return;
      case 'step':
        return this.step();
    }
  }

  private async answer(id: number, request: ClusterRequest): Promise<void> {
    if (changesTheRun(request)) {
      const act = { at: this.current.timeline.now, request };
      this.outbox.push({ type: 'acted', act });
    }
    const answering = this.act(request);
    void answering.answer.then((answer) => this.outbox.push({ type: 'answer', id, answer }));
    await answering.begun;
  }

  /** Runs the immediate results too, so that a repeated run has the same order of events. */
  private act(request: ClusterRequest) {
    const answer = this.server.answer(request);
    return { answer, begun: this.current.runUntil(this.current.timeline.now) };
  }

  /** Many events only set or cancel a timer, and nothing would seem to happen. */
  private async step(): Promise<void> {
    const { current } = this;
    const before = activityOf(current);
    for (let events = 0; events < mostEvents && activityOf(current) === before; events++) {
      await current.runUntil(current.timeline.nextAt ?? 0);
    }
    this.server.updateAll();
  }

  private async runFor(ms: number): Promise<void> {
    await this.current.runUntil(this.current.timeline.now + ms);
    if (this.current.isOver) this.setSpeed(0);
  }

  // --- repeating a run -----------------------------------------------------------------------------

  private async open({
    run,
    seed,
    fault,
    job,
    acts,
    until,
  }: Extract<ToWorker, { type: 'open' }>): Promise<void> {
    this.outbox = [];
    this.number = run;
    this.current =
      job === null ? new Simulation({ seed, fault }, nextTask) : await simulatorRun(job);
    simulateGlobals(this.current);
    const { current, outbox } = this;
    this.server = new Server(current, (message) => outbox.push(message));
    this.repeating = true;
    await current.begin();
    await this.untilWatched();
    await this.repeat(acts, until);
    this.repeating = false;
    this.setSpeed(until === null ? 1 : 0);
  }

  private setSpeed(speed: number): void {
    this.speed = speed;
    this.reportedAt = -1;
    this.server.updateAll();
  }

  /** Otherwise the page would miss the beginning. */
  private async untilWatched(): Promise<void> {
    const deadline = realNow() + watchedWithinMs;
    while (!this.server.isWatched && !this.isReplaced && realNow() < deadline) {
      await this.connectSockets();
      await sleep(1);
    }
  }

  private async repeat(acts: readonly Act[], until: number | null): Promise<void> {
    const { timeline } = this.current;
    const left = [...acts];
    const isDone = () => (until === null ? this.hasLeader : timeline.now >= until);
    while (!isDone() && !this.current.isOver && !this.isReplaced) {
      const to = Math.min(timeline.now + updateMs, left[0]?.at ?? Infinity, until ?? Infinity);
      await this.current.runUntil(to);
      for (let next = left[0]; next && next.at <= timeline.now; next = left[0]) {
        await this.act(next.request).begun;
        left.shift();
      }
      await this.connectSockets();
      if (until !== null && until - timeline.now < wellKnownMs) await this.untilWatched();
    }
  }

  /** Whether the page has opened another run meanwhile. */
  private get isReplaced(): boolean {
    return this.inbox.some(({ type }) => type === 'open');
  }

  /** While a run is repeated, the page can only watch. */
  private async connectSockets(): Promise<void> {
    const others: ToWorker[] = [];
    for (const message of this.inbox.splice(0)) {
      // What follows an `open` is for the next run.
      const isForNext = others.some(({ type }) => type === 'open');
      if (isWatching(message) && !isForNext) await this.handle(message);
      else others.push(message);
    }
    this.inbox.unshift(...others);
    this.server.update();
    this.post();
  }

  private get hasLeader(): boolean {
    return this.current.machines.some(({ node }) => {
      const status = node?.status;
      return status?.role === 'leader' && status.commitIndex === status.lastIndex;
    });
  }

  private post(): void {
    const { number: run, speed, repeating } = this;
    const { timeline, violations } = this.current;
    const elapsedMs = timeline.now;
    if (this.outbox.length === 0 && elapsedMs === this.reportedAt) return;
    this.reportedAt = elapsedMs;
    const now = startTime + elapsedMs;
    this.report({
      run,
      now,
      violations,
      elapsedMs,
      speed,
      repeating,
      messages: this.outbox.splice(0),
    });
  }
}

/** Loads the simulator, which most visitors never need. */
async function simulatorRun(job: Job): Promise<Run> {
  const { SimulatorRun } = await import('./simulator/simulator-run.js');
  return new SimulatorRun(job, nextTask);
}

/** Reading a status, a log or a list of processes has no effect on the cluster. */
function changesTheRun({ method, path }: ClusterRequest): boolean {
  return method !== 'HEAD' && !/^GET \/(api|log)\b/.test(`${method} ${path}`);
}

function isWatching(message: ToWorker): boolean {
  if (message.type === 'request') return message.request.method === 'HEAD';
  return message.type === 'connect' || message.type === 'emit' || message.type === 'close';
}
