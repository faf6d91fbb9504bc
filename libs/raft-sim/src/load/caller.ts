import { type LogIndex, type Proposed, RaftError } from '@quorate/raft';
import type { ReadNeeds } from '@quorate/raft/internals';
import type { Journal } from '../journal.js';
import { describeAction, describeValue } from '../linearizability/operation.js';
import type { History, WriteRequest } from '../oracles/history.js';
import { rules } from '../oracles/rules.js';
import type { Timeline } from '../time/timeline.js';
import type { Observation } from '../world/ledger.js';
import type { Process } from '../world/world.js';

/** How late a call may end: the product checks deadlines every 50 ms. */
const graceMs = 60;
/** Minimum time between two checks of a clock. Otherwise rounding could repeat a check forever. */
const minRecheckMs = 1;

export interface CallerOptions {
  readonly timeoutMs: number;
  readonly forward: boolean;
}

/** The key of a read, and its consistency. */
export interface ReadRequest {
  readonly key: number;
  readonly needs: ReadNeeds;
}

/** Functions for the end of a call. `describe` formats its result for the story. */
interface Ends<T> {
  readonly describe: (value: T) => string;
  readonly resolve: (value: T) => void;
  readonly reject: (error: RaftError) => void;
}

/** Called at the end of a call. */
export type Ended = (succeeded: boolean) => void;

/**
 * Calls the node of a process, and reports their results to the history. If a process is alive and a call does
 * not end in time, a rule is broken.
 */
export class Caller {
  constructor(
    private readonly timeline: Timeline,
    private readonly journal: Journal,
    private readonly history: History,
  ) {}

  write(
    process: Process,
    options: CallerOptions,
    wanted: WriteRequest,
    ended: Ended,
    placed: (index: LogIndex) => void = () => undefined,
  ): void {
    const write = this.history.beginWrite(wanted);
    const name = `write ${write.id} (key ${write.key}: ${describeAction(write.action)})`;
    const start = () => process.raft.propose(write.data, options);
    this.call<Proposed<Observation>>(process, name, options, start, {
      describe: ({ index, result }) => `done at ${index}, ${describeObservation(result)}`,
      resolve: ({ index, result }) => {
        this.history.acknowledged(write, index, result);
        placed(index);
        ended(true);
      },
      reject: (error) => {
        this.history.writeFailed(write, error.outcome);
        ended(false);
      },
    });
  }

  read(process: Process, options: CallerOptions, { key, needs }: ReadRequest, ended: Ended): void {
    const read = this.history.beginRead(key, needs);
    const name = `${needs.consistency} read of key ${key}`;
    const start = () => process.raft.read(() => process.ledger.read(key), { ...options, ...needs });
    this.call(process, name, options, start, {
      describe: describeObservation,
      resolve: (observation) => {
        this.history.answered(read, process.id, observation);
        ended(true);
      },
      reject: () => {
        this.history.readFailed();
        ended(false);
      },
    });
  }

  /** Makes a call whose result does not matter. */
  order(
    process: Process,
    name: string,
    options: Pick<CallerOptions, 'timeoutMs'>,
    start: () => Promise<unknown>,
    ended: Ended = () => undefined,
  ): void {
    this.call(process, name, options, start, {
      describe: () => 'done',
      resolve: () => ended(true),
      reject: () => ended(false),
    });
  }

  /** Starts a call when the process is awake, and checks that it ends in time. */
  call<T>(
    process: Process,
    name: string,
    { timeoutMs }: Pick<CallerOptions, 'timeoutMs'>,
    start: () => Promise<T>,
    ends: Ends<T>,
  ): void {
    const { journal } = this;
    const { id, lifetime } = process;
    journal.log('client', () => `${name} at ${id}, ${timeoutMs.toFixed(0)} ms`);
    let hasEnded = false;
    const end = (how: string) => {
      journal.log('client', () => `${name} at ${id}: ${how}`);
      hasEnded = true;
    };
    const resolve = (value: T) => {
      end(ends.describe(value));
      ends.resolve(value);
    };
    const reject = (error: unknown) => {
      if (error instanceof RaftError) {
        end(`${error.code}, ${error.outcome}`);
        ends.reject(error);
      } else journal.violate(rules.everyCallEnds, `${name} threw ${String(error)}`);
    };
    lifetime.enter(() => {
      this.checkAt(process, lifetime.now + timeoutMs, () => {
        if (hasEnded) return;
        const detail = `${name} at ${id} has not ended after ${timeoutMs.toFixed(0)} ms`;
        journal.violate(rules.everyCallEnds, detail);
      });
      start().then(resolve).catch(reject);
    });
  }

  /**
   * A call at a process that crashes never ends, so no caller waits for ever.
   * @returns a function that calls `end` once. After `waitMs`, `end` is called without a result instead.
   */
  waitAtMost<T>(waitMs: number, end: (result?: T) => void): (result?: T) => void {
    let isOver = false;
    const once = (result?: T) => {
      if (isOver) return;
      isOver = true;
      cancel();
      end(result);
    };
    const cancel = this.timeline.after(waitMs, once);
    return once;
  }

  /**
   * Runs the check when the deadline has passed on the clock of the process, and it had time to run since
   * then.
   */
  private checkAt({ lifetime }: Process, deadline: number, check: () => void): void {
    const { timeline } = this;
    const checkLater = () => {
      if (!lifetime.isAlive) return;
      const sleeps = lifetime.isAwake ? lifetime.awakeSince - timeline.now : 0;
      const leftMs = graceMs + Math.max(deadline - lifetime.now, sleeps);
      if (leftMs > 0) timeline.after(leftMs + minRecheckMs, checkLater);
      else check();
    };
    checkLater();
  }
}

function describeObservation({ checkpoint, seen }: Observation): string {
  return `saw ${describeValue(seen)} after index ${checkpoint.index}`;
}
