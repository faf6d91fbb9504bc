import type {
  Action,
  NodeChange,
  ClusterRequest,
  FromWorker,
  Report,
  ToWorker,
} from '../protocol.js';
import { step } from './changes.js';
import { onlyObserves } from './cluster-requests.js';
import { createRun, replay } from './replay.js';
import type { Run, WatchedNode } from './run.js';
import { Server } from './server.js';
import { simulateGlobals } from './simulated-globals.js';
import { Simulation } from './simulation.js';

// The clock and timers of the browser, kept before `simulateGlobals` replaces them.

const [clock, later] = [performance.now.bind(performance), globalThis.setTimeout.bind(globalThis)];

const realNow = (): number => clock();

function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => {
    later(resolve, ms);
  });
}

const { port1, port2 } = new MessageChannel();
const waiting: (() => void)[] = [];
port1.onmessage = () => waiting.shift()?.();

/** Resolves after the promises that are settled now, and everything that follows from them. */
function nextTask(): Promise<void> {
  return new Promise((resolve) => {
    waiting.push(resolve);
    port2.postMessage(null);
  });
}

/** Time between two reports of a running cluster: one frame of the screen. */
const frameMs = 16;
/** Time between two updates of the page's sockets. */
const updateMs = 50;
/** The most real time that a slow browser makes up for at once. */
const maxCatchUpMs = 4 * frameMs;
/** How long a run waits for the page to connect to its nodes. */
const watchedWithinMs = 2_000;
/** The simulator restarts nodes so often that its replay waits for the page only in this last part. */
const fullyWatchedMs = 3_000;
/** How many reports a replay may be ahead of the page, which would otherwise stop responding. */
const maxUnseen = 40;

/** What the worker handles in order. */
type Command = Exclude<ToWorker, { type: 'seen' }>;

/** Runs one simulation after another, and lets the page control their time. */
export class Player {
  #inbox: Command[] = [];
  #outbox: FromWorker[] = [];
  #current: Run = new Simulation({ seed: 0 });
  #server = new Server(this.#current, (message) => this.#outbox.push(message));
  #number = 0;
  #speed = 0;
  #replaying = false;
  #unseen = 0;
  /** The page may never connect to a node, so a replay waits for each only once. */
  readonly #awaited = new WeakSet<WatchedNode>();
  #lastStep: readonly NodeChange[] | null = null;
  #wake: () => void = () => undefined;

  constructor(private readonly report: (report: Report) => void) {}

  receive(message: ToWorker): void {
    if (message.type === 'seen') this.#unseen -= 1;
    else {
      this.#inbox.push(message);
      this.#wake();
    }
  }

  /** Never ends. */
  async run(): Promise<never> {
    let before = realNow();
    let updatedAt = 0;
    for (;;) {
      for (let next = this.#inbox.shift(); next !== undefined; next = this.#inbox.shift()) {
        await this.#handle(next);
      }
      const now = realNow();
      const elapsed = Math.min(now - before, maxCatchUpMs) * this.#speed;
      before = now;
      if (elapsed > 0) await this.#runFor(elapsed);
      if (this.#speed === 0 || now - updatedAt >= updateMs) {
        this.#server.update();
        updatedAt = now;
      }
      this.#post();
      await this.#rest(frameMs - (realNow() - now));
      if (this.#speed === 0) before = realNow();
    }
  }

  /** Resolves at the next message, or after this time if the cluster runs. */
  async #rest(ms: number): Promise<void> {
    if (this.#inbox.length > 0) return;
    const woken = new Promise<void>((resolve) => (this.#wake = resolve));
    await (this.#speed === 0 ? woken : Promise.race([woken, sleep(ms)]));
  }

  async #handle(message: Command): Promise<void> {
    switch (message.type) {
      case 'open':
        return this.#open(message);
      case 'request':
        return this.#answer(message.id, message.request);
      case 'intervene':
        return this.#perform(message.action, () => this.#current.intervene(message.action));
      case 'connect':
        this.#server.connect(message.socket, message.node);
        return;
      case 'emit':
        this.#server.heard(message.socket, message.name, message.message);
        return;
      case 'close':
        this.#server.close(message.socket);
        return;
      case 'speed':
        this.#setSpeed(message.speed);
        return;
      case 'skip':
        return this.#replayTo({ actions: [], until: 0, step: this.#current.progress?.step });
      case 'move':
        return this.#replayTo({ actions: [], until: 0, puzzle: { moves: [message.move] } });
      case 'step':
        this.#setSpeed(0);
        this.#lastStep = await step(this.#current);
        this.#server.updateAll();
        return;
    }
  }

  async #answer(id: number, request: ClusterRequest): Promise<void> {
    const server = this.#server;
    const outbox = this.#outbox;
    await this.#current.prepare?.(request);
    const ask = () => {
      void server.answer(request).then((answer) => outbox.push({ type: 'answer', id, answer }));
    };
    if (!onlyObserves(request)) return this.#perform({ type: 'request', request }, ask);
    ask();
    await nextTask();
  }

  /** Records an action. Runs its immediate results too, so that a replay has the same order of events. */
  async #perform(action: Action, begin: () => void): Promise<void> {
    const { now } = this.#current.timeline;
    // A node that is paused now could not report its latest state any more.
    this.#server.update();
    this.#outbox.push({ type: 'recorded', action: { ...action, at: now } });
    this.#lastStep = null;
    begin();
    await this.#current.runUntil(now);
    this.#reportAction();
  }

  /** The page dates a kill by its report, so a run and its replay both send that immediately. */
  #reportAction(): void {
    this.#server.update();
    this.#post();
  }

  /** Stops time where a safety rule breaks, unless a script sets the speed. */
  async #runFor(ms: number): Promise<void> {
    const current = this.#current;
    const { speed } = current;
    const known = current.violations.length;
    const hasBroken = () => current.violations.length > known;
    await current.runUntil(current.timeline.now + ms, hasBroken);
    if (current.speed === undefined) {
      if (current.isOver || hasBroken()) this.#setSpeed(0);
    } else if (current.speed !== speed || current.speed === 0) this.#setSpeed(current.speed);
  }

  #setSpeed(speed: number): void {
    this.#speed = speed;
    this.#lastStep = null;
    this.#server.updateAll();
  }

  async #open({ run, moment }: Extract<ToWorker, { type: 'open' }>): Promise<void> {
    this.#outbox = [];
    this.#number = run;
    this.#unseen = 0;
    this.#current = await createRun(moment, nextTask);
    simulateGlobals(this.#current);
    const current = this.#current;
    const outbox = this.#outbox;
    this.#server = new Server(current, (message) => outbox.push(message));
    this.#setSpeed(0);
    this.#replaying = true;
    await current.begin();
    await this.#untilWatched();
    await this.#replayTo(moment);
  }

  async #replayTo(moment: Parameters<typeof replay>[1]): Promise<void> {
    const current = this.#current;
    for await (const now of replay(current, moment, updateMs, () => this.#reportAction())) {
      if (this.#isReplaced) break;
      await this.#serveObservers();
      await this.#untilSeen();
      if (current instanceof Simulation || moment.until - now < fullyWatchedMs) {
        await this.#untilWatched();
      }
    }
    this.#replaying = false;
    this.#setSpeed(0);
  }

  async #untilSeen(): Promise<void> {
    while (this.#unseen > maxUnseen && !this.#isReplaced) await sleep(frameMs);
  }

  /** Otherwise the page would miss the first messages of a node. */
  async #untilWatched(): Promise<void> {
    const deadline = realNow() + watchedWithinMs;
    const missing = () => this.#server.unwatched.filter((node) => !this.#awaited.has(node));
    while (missing().length > 0 && !this.#isReplaced && realNow() < deadline) {
      await this.#serveObservers();
      await sleep(frameMs);
    }
    for (const node of missing()) this.#awaited.add(node);
  }

  /** Whether the page has opened another run meanwhile. */
  get #isReplaced(): boolean {
    return this.#inbox.some(({ type }) => type === 'open');
  }

  /** During a replay the page can only watch. Its other messages wait. */
  async #serveObservers(): Promise<void> {
    const others: Command[] = [];
    for (const message of this.#inbox.splice(0)) {
      // What follows an `open` is for the next run.
      const isForNext = others.some(({ type }) => type === 'open');
      if (isObserving(message) && !isForNext) await this.#handle(message);
      else others.push(message);
    }
    this.#inbox.unshift(...others);
    this.#server.update();
    this.#post();
  }

  #post(): void {
    const run = this.#number;
    const speed = this.#speed;
    const replaying = this.#replaying;
    const lastStep = this.#lastStep;
    const current = this.#current;
    if (replaying) this.#unseen += 1;
    this.report({
      run,
      elapsedMs: current.timeline.now,
      speed,
      replaying,
      lastStep,
      progress: current.progress ?? null,
      board: current.board ?? null,
      violations: current.violations,
      details: current.takeDetails(),
      messages: this.#outbox.splice(0),
    });
  }
}

function isObserving(message: ToWorker): boolean {
  if (message.type === 'request') return onlyObserves(message.request);
  return message.type === 'connect' || message.type === 'emit' || message.type === 'close';
}
