import type { Embedding } from '@quorate/dashboard/embedding';
import { openPage, routeOf } from '@quorate/dashboard/page';
import type { Job } from '@quorate/raft-sim/job';
import type { Component } from 'svelte';
import type { LinkProblem } from '../links/link.js';
import {
  type NodeChange,
  type Moment,
  type RecordedAction,
  type Report,
  type SafetyViolation,
  startTime,
} from '../protocol.js';
import type { Attempt, Board, Move } from '../puzzles/board.js';
import { type ScriptProgress, scriptSpeeds } from '../scripts/progress.js';
import { followHistory, hashWithoutTime, keepAddress, replaceAddress } from './address.js';
import { tellWorker, worker } from './cluster-worker.js';
import {
  freeSlot,
  hasRun,
  initialSpeed,
  lastSlot,
  loadOwnRun,
  type Pace,
  saveOwnRun,
  type Slot,
} from './own-run.js';
import { SimulationView } from './simulation-view.svelte.js';
import { WorkerBackend } from './worker-backend.js';

/** A new cluster has its first leader after this many milliseconds. */
const bootstrappedAt = 1_000;

export type Problem =
  | LinkProblem
  | { readonly type: 'long-link' }
  | { readonly type: 'no-copy' }
  | { readonly type: 'own-run-of-other-version' }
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
  /** Where the tab keeps the run; null for one that its address opens again. */
  #slot: Slot | null = null;
  /** The hash with which the page was loaded. Its rewind waits until the run has been replayed. */
  #loadedHash: string | null = location.hash;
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
    addEventListener('visibilitychange', () => this.#keep());
    addEventListener('pagehide', () => this.#leave());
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

  /**
   * Opens a lesson at the stop of a step. With any other id, the run that the visitor has left
   * returns.
   */
  async openLesson(id: string | null, step?: number): Promise<void> {
    // The lesson takes the link's place in the address.
    this.#keepChange();
    if (id !== this.#lesson) keepAddress();
    await this.#showLesson(id, step);
  }

  /** @param slot the kept run that the address names, which is shown unless the id is a lesson's */
  async #showLesson(id: string | null, step?: number, slot?: Slot): Promise<void> {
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
    } else if (slot ? slot !== this.#slot : this.script !== undefined || this.attempt) {
      await this.#resume(slot ?? lastSlot());
    }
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
    const copy = Number(query.get('continued'));
    const slot = copy || (query.has('lesson') ? lastSlot() : 'own');
    const { missing, params } = routeOf(location.hash);
    // A link opens its run or lesson even if it names a page that the dashboard lacks.
    if (missing !== undefined) replaceAddress(`${location.search}#/cluster`);
    if (['replay', 'run', 'seed'].some((name) => query.has(name))) await this.#openLink(query);
    else if (query.has('lab')) await this.openLab(this);
    else if (query.has('lesson') || params.lessons !== undefined) {
      await this.#showLesson(query.get('lesson') ?? '', Number(query.get('step')) - 1, slot);
    } else if (query.has('puzzle')) {
      const id = query.get('puzzle') ?? '';
      const { drawId, findPuzzle } = await import('../puzzles/catalogue.js');
      const puzzle = findPuzzle(id);
      if (puzzle) this.#showPuzzle({ id: drawId(puzzle), moves: [], hasRule: false });
      else await this.#showLesson(id, undefined, slot);
    } else if (this.#run > 0) await this.#showLesson(null, undefined, slot);
    else await this.#resume(slot);
  }

  /** Starts a new cluster. It replaces the visitor's own run only if that is on the screen. */
  start(): void {
    if (typeof this.#slot === 'number') keepAddress();
    this.#startIn(this.#slot === 'own' || !hasRun('own') ? 'own' : freeSlot());
  }

  #startIn(slot: Slot): void {
    this.#openKept(slot, newCluster(), { speed: initialSpeed, isPaused: false });
  }

  /** Returns to a run that the tab keeps, or starts one if it has none. */
  async #resume(slot: Slot): Promise<void> {
    const run = this.#run;
    const kept = await loadOwnRun(slot);
    if (this.#run !== run) return;
    if (kept === null || !('moment' in kept.link)) {
      if (slot === 'own') this.#startIn(slot);
      else {
        await this.#resume('own');
        this.problem = { type: 'no-copy' };
      }
      return;
    }
    const { link, pace } = kept;
    this.#openKept(slot, link.moment, pace);
    if (link.type === 'other-version') this.problem = { type: 'own-run-of-other-version' };
  }

  #openKept(slot: Slot, moment: Moment, pace: Pace): void {
    this.open(moment);
    this.speed = pace.speed;
    tellWorker({ type: 'speed', speed: pace.isPaused ? 0 : pace.speed });
    this.#slot = slot;
    this.#writeAddress(0);
    saveOwnRun(slot, moment, pace);
  }

  /**
   * A link is only a starting point. The visitor's first change makes a stored copy, which the
   * address then names. Lessons, puzzles, the simulator's runs and the lab's board are not stored.
   */
  #keepChange(): void {
    const { script, puzzle, job, until } = this.#opened;
    if ((script ?? puzzle ?? job ?? this.labPage) || this.#run === 0) return;
    this.#slot ??= freeSlot();
    this.#writeAddress(0);
    // The next page may read the tab's storage before this one hears that it is left.
    saveOwnRun(this.#slot, this.#momentAt(this.replaying ? until : this.elapsedMs), this);
  }

  /** A run that is still being replayed was saved when it was opened. */
  #keep(): void {
    if (this.#slot === null || this.replaying) return;
    saveOwnRun(this.#slot, this.#momentAt(this.elapsedMs), this);
  }

  /** Back may revive this page after a later page has continued the run, so it loads that again. */
  #leave(): void {
    const slot = this.#slot;
    if (slot === null) return;
    this.#keep();
    this.#slot = null;
    this.#loadedHash = location.hash;
    addEventListener('pageshow', () => void this.#resume(slot), { once: true });
  }

  #record(action: RecordedAction): void {
    this.#actions.push(action);
    this.#keepChange();
  }

  /** Replays a run up to a moment, and pauses there. */
  open(moment: Moment): void {
    this.#keep();
    this.#slot = null;
    const run = ++this.#run;
    // The old page closes its sockets at once, before the worker begins the next run.
    void this.#closePage?.();
    // A run that has just begun has no past that the dashboard could show.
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
    if (speed > 0) this.#keepChange();
    tellWorker({ type: 'speed', speed });
  }

  step(): void {
    this.#keepChange();
    tellWorker({ type: 'step' });
  }

  /** Runs the script to its next stop at once. */
  skip(): void {
    tellWorker({ type: 'skip' });
  }

  /** Goes back to an earlier time. What follows it now may be different. */
  continueFrom(until: number): void {
    this.#keepChange();
    const moment = this.#momentAt(until);
    if (this.#slot) this.#openKept(this.#slot, moment, { speed: this.speed, isPaused: true });
    else this.open(moment);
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
    if (typeof this.#slot === 'number') query.set('continued', String(this.#slot));
    const address = new URL(location.href);
    address.search = query.toString();
    // Browsers limit how often the address may change.
    if (address.href !== location.href) replaceAddress(address);
  }

  async #openLink(query: URLSearchParams): Promise<void> {
    this.offersLesson = false;
    const { readLink } = await import('../links/link.js');
    const link = await readLink(query);
    this.#lesson = null;
    if (link.type === 'exact') this.open(link.moment);
    else {
      this.open(newCluster());
      tellWorker({ type: 'speed', speed: initialSpeed });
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
    if (!replaying) this.#restoreRewind();
    if (speed > 0) this.speed = speed;
    if (violations.length !== this.violations.length) this.violations = violations;
  }

  #restoreRewind(): void {
    const hash = this.#loadedHash;
    if (hash === null) return;
    this.#loadedHash = null;
    const { t } = routeOf(hash).params;
    if (Number(t) <= startTime + this.elapsedMs) location.replace(hash);
  }
}

function newCluster(): Moment {
  // Small, so that a link is short.
  const seed = Math.floor(Math.random() * 1_000_000);
  return { seed, fault: null, job: null, actions: [], until: bootstrappedAt };
}
