import type { Embedding } from '@quorate/dashboard/embedding';
import { openPage, routeOf } from '@quorate/dashboard/page';
import type { Job } from '@quorate/raft-sim/job';
import type { Component } from 'svelte';
import type { LinkProblem } from '../links/link.js';
import type { NodeChange, Moment, RecordedAction, Report, SafetyViolation } from '../protocol.js';
import type { Attempt, Board, Move } from '../puzzles/board.js';
import { type ScriptProgress, scriptSpeeds } from '../scripts/progress.js';
import { followHistory, isRevisit, keepAddress, replaceAddress } from './address.js';
import { tellWorker, worker } from './cluster-worker.js';
import { loadOwnRun, saveOwnRun } from './own-run.js';
import { SimulationView } from './simulation-view.svelte.js';
import { WorkerBackend } from './worker-backend.js';

/** Slow enough to see a message travel, and fast enough to wait for an election. */
const initialSpeed = 1 / 5;
/** A new cluster has its first leader after this many milliseconds. */
const bootstrappedAt = 1_000;

export type Problem =
  | LinkProblem
  | { readonly type: 'long-link' }
  | { readonly type: 'failed'; readonly reason: string | undefined };

/** The cluster in this tab, its time, and the dashboard on it. */
export class Playground implements Embedding {
  /** Missing in a run of the simulator. */
  simulation = $state.raw<SimulationView>();
  /** null without a script. */
  progress = $state.raw<ScriptProgress | null>(null);
  /** null without a puzzle, and while its moves are being replayed. */
  board = $state.raw<Board | null>(null);
  /** Milliseconds since the start of the run. */
  elapsedMs = $state(0);
  isPaused = $state(true);
  /** The speed while time runs; 1 is real time. */
  speed = $state(initialSpeed);
  /** Whether the past of a run is being replayed. The visitor can only watch then. */
  replaying = $state(true);
  /** See `Report`. */
  lastStep = $state.raw<readonly NodeChange[] | null>(null);
  violations = $state.raw<readonly SafetyViolation[]>([]);
  problem = $state.raw<Problem | null>(null);
  offersLesson = $state(true);
  /** Set by the lab, whose links to other pages load the playground anew. */
  labPage = $state.raw<Component>();
  readonly clock = this;
  #lesson = $state<string | null>(null);
  #opened = $state.raw(newCluster());
  #actions: RecordedAction[] = [];
  #run = 0;
  /** Whether the run is the visitor's own, which no address names. */
  #isOwn = false;
  #closePage: (() => Promise<void>) | null = null;

  /** The components and the lab are passed in, because they import this class. */
  constructor(
    private readonly target: Element,
    readonly timeBar: Component,
    private readonly sidePanel: Component,
    private readonly lessonPage: Component,
    private readonly openLab: (playground: Playground) => Promise<void>,
  ) {
    worker.onerror = ({ message }) => (this.problem = { type: 'failed', reason: message });
    followHistory(() => this.openAddress());
    // A browser may discard a hidden tab without `pagehide`.
    for (const type of ['pagehide', 'visibilitychange']) addEventListener(type, () => this.#keep());
  }

  /** The fault that all nodes have; null for none. */
  get fault(): string | null {
    return this.#opened.fault;
  }

  /** The run of the simulator that the page shows; null for a cluster of the visitor. */
  get job(): Job | null {
    return this.#opened.job;
  }

  /** The id of the lesson that the run follows, or has followed. */
  get script(): string | undefined {
    return this.#opened.script;
  }

  /** The puzzle as it was opened. `board` has the moves up to now. */
  get attempt(): Attempt | undefined {
    return this.#opened.puzzle;
  }

  get page(): Component | null {
    if (this.labPage) return this.labPage;
    if (this.attempt) return this.lessonPage;
    return this.lesson !== null && this.progress?.state !== 'left' ? this.lessonPage : null;
  }

  get panel(): Component | null {
    const isShown = (this.lesson ?? this.fault ?? this.job ?? this.alarm) !== null;
    return isShown || this.offersLesson ? this.sidePanel : null;
  }

  get alarm(): string | null {
    const [first] = this.violations;
    return first ? `${first.rule} is violated` : null;
  }

  /** The id of the open lesson, which is also in the address; '' for the list, null for none. */
  get lesson(): string | null {
    return this.#lesson;
  }

  set lesson(id: string | null) {
    void this.openLesson(id);
  }

  /** Opens a lesson at the stop of a step. With any other id, the run of a lesson gives way to the visitor's own. */
  async openLesson(id: string | null, step?: number): Promise<void> {
    if (id !== this.#lesson) keepAddress();
    await this.#showLesson(id, step);
  }

  async #showLesson(id: string | null, step?: number): Promise<void> {
    this.#lesson = id;
    this.offersLesson = false;
    this.#writeAddress(0);
    if (id !== null && location.hash !== '') location.replace('#/cluster');
    const lesson = id ? (await import('../lessons/catalogue.js')).findLesson(id) : undefined;
    if (this.#lesson !== id) return;
    if (lesson !== undefined) {
      const last = lesson.steps.length - 1;
      this.open({
        ...newCluster(),
        script: lesson.id,
        step: Math.min(step ?? 0, last),
        until: 0,
      });
      if (lesson.isBreakRaft && step === undefined) this.setSpeed(scriptSpeeds.fast);
    } else if (this.script !== undefined || this.attempt || this.#run === 0) await this.#resume();
  }

  /** @param id of a puzzle that exists */
  openPuzzle(id: string, moves: readonly Move[] = [], hasRule = false): void {
    if (id !== this.attempt?.id) keepAddress();
    this.#showPuzzle({ id, moves, hasRule });
  }

  #showPuzzle(puzzle: Attempt): void {
    this.#lesson = null;
    this.offersLesson = false;
    replaceAddress(`?puzzle=${puzzle.id}`);
    this.open({ ...newCluster(), seed: 0, until: 0, puzzle });
  }

  move(move: Move): void {
    tellWorker({ type: 'move', move });
  }

  /** Opens what the address names: a run, a lesson, a puzzle, an exercise, or else the visitor's own cluster. */
  async openAddress(): Promise<void> {
    const query = new URLSearchParams(location.search);
    const { missing, params } = routeOf(location.hash);
    // A link opens its run or lesson even if it names a page that the dashboard lacks.
    if (missing !== undefined) replaceAddress(`${location.search}#/cluster`);
    if (['replay', 'run', 'seed'].some((name) => query.has(name))) await this.#openLink(query);
    else if (query.has('lab')) await this.openLab(this);
    else if (query.has('lesson') || params.lessons !== undefined) {
      await this.#showLesson(query.get('lesson') ?? '', Number(query.get('step')) - 1);
    } else if (query.has('puzzle')) {
      const id = query.get('puzzle') ?? '';
      const { drawId, findPuzzle } = await import('../puzzles/catalogue.js');
      const puzzle = findPuzzle(id);
      if (puzzle) this.#showPuzzle({ id: drawId(puzzle), moves: [], hasRule: false });
      else await this.#showLesson(id);
    } else if (this.#run > 0) await this.#showLesson(null);
    else if (isRevisit()) await this.#resume();
    else this.start();
  }

  /** Starts a new cluster. */
  start(): void {
    this.#openOwn(newCluster(), initialSpeed);
  }

  /** Returns to the visitor's own run, or starts one. */
  async #resume(): Promise<void> {
    const run = this.#run;
    const own = await loadOwnRun();
    if (this.#run !== run) return;
    if (own?.link.type === 'exact') this.#openOwn(own.link.moment, own.speed);
    else this.start();
    if (own?.link.type === 'other-version') this.problem = own.link;
  }

  #openOwn(moment: Moment, speed: number): void {
    this.open(moment);
    this.setSpeed(speed);
    this.#isOwn = true;
    saveOwnRun(moment, speed);
  }

  /** A run that is still being replayed was saved when it was opened. */
  #keep(): void {
    if (!this.#isOwn || this.replaying) return;
    saveOwnRun(this.#momentAt(this.elapsedMs), this.isPaused ? 0 : this.speed);
  }

  #record(action: RecordedAction): void {
    this.#actions.push(action);
    const { script, puzzle, job } = this.#opened;
    if (script ?? puzzle ?? job ?? this.labPage) return;
    // A link in the address no longer replays this run.
    if (this.lesson === null && location.search !== '') this.#writeAddress(0);
    this.#isOwn = true;
  }

  /** Replays a run up to a moment, and pauses there. */
  open(moment: Moment): void {
    this.#keep();
    this.#isOwn = false;
    const run = ++this.#run;
    // The old page closes its sockets at once, before the worker begins the next run.
    void this.#closePage?.();
    replaceAddress(location.pathname + location.search + hashWithoutTime());
    this.#opened = { ...moment, step: undefined };
    this.#lesson = moment.script ?? this.#lesson;
    this.progress = null;
    this.board = null;
    this.#actions = [...moment.actions];
    this.replaying = true;
    this.violations = [];
    this.problem = null;
    const view = new SimulationView((action) => tellWorker({ type: 'intervene', action }));
    this.simulation = moment.job === null ? view : undefined;
    const backend = new WorkerBackend(tellWorker, (action) => this.#record(action));
    worker.onmessage = ({ data }: MessageEvent<Report>) => {
      if (data.run !== run) return;
      this.#receive(data);
      view.receive(data);
      backend.receive(data);
      if (data.replaying) tellWorker({ type: 'seen' });
    };
    tellWorker({ type: 'open', run, moment });
    this.#closePage = openPage(this.target, backend, this);
  }

  /** 0 pauses. */
  setSpeed(speed: number): void {
    tellWorker({ type: 'speed', speed });
  }

  step(): void {
    tellWorker({ type: 'step' });
  }

  /** Runs the script to its next stop at once. */
  skip(): void {
    tellWorker({ type: 'skip' });
  }

  /** Goes back to an earlier time. What follows it now may be different. */
  continueFrom(until: number): void {
    if (this.#isOwn) this.#openOwn(this.#momentAt(until), 0);
    else this.open(this.#momentAt(until));
  }

  /** An address that replays this run up to a time. */
  async link(until: number): Promise<string> {
    const { linkQuery } = await import('../links/link.js');
    const query = await linkQuery(this.#momentAt(until));
    return `${location.origin}${location.pathname}?${query}${hashWithoutTime()}`;
  }

  #momentAt(until: number): Moment {
    const { attempt, board } = this;
    if (attempt && board) {
      return {
        ...this.#opened,
        puzzle: { ...attempt, moves: board.turns.map(({ move }) => move) },
      };
    }
    return { ...this.#opened, actions: this.#actions.filter(({ at }) => at <= until), until };
  }

  #writeAddress(step: number): void {
    const query = new URLSearchParams();
    if (this.lesson !== null) query.set('lesson', this.lesson);
    if (step > 0) query.set('step', String(step + 1));
    const address = new URL(location.href);
    address.search = query.toString();
    replaceAddress(address);
  }

  async #openLink(query: URLSearchParams): Promise<void> {
    this.offersLesson = false;
    const { readLink } = await import('../links/link.js');
    const link = await readLink(query);
    this.#lesson = null;
    if (link.type === 'exact') this.open(link.moment);
    else {
      this.open(newCluster());
      this.setSpeed(initialSpeed);
      this.problem = link;
    }
  }

  #receive({ elapsedMs, speed, replaying, lastStep, progress, board, violations }: Report): void {
    Object.assign(this, { elapsedMs, replaying, lastStep, isPaused: speed === 0 });
    if (!replaying && JSON.stringify(progress) !== JSON.stringify(this.progress)) {
      this.progress = progress;
      if (progress?.state === 'stopped' && this.script === this.lesson) {
        this.#writeAddress(progress.step);
      }
    }
    if (!replaying) this.board = board;
    if (speed > 0) this.speed = speed;
    if (violations.length !== this.violations.length) this.violations = violations;
  }
}

/** A run that has just begun has no past that the dashboard could show. */
function hashWithoutTime(): string {
  return /[?&]t=/.test(location.hash) ? location.hash.replace(/\?.*/, '') : location.hash;
}

function newCluster(): Moment {
  // Small, so that a link is short.
  const seed = Math.floor(Math.random() * 1_000_000);
  return { seed, fault: null, job: null, actions: [], until: bootstrappedAt };
}
