import type { CallOptions, RaftError, RaftNode } from '@quorate/raft';
import type { WriteRequest } from '../oracles/history.js';
import type { Random, Span } from '../time/random.js';
import type { Cluster } from '../world/cluster.js';
import type { Observation } from '../world/ledger.js';
import type { Process } from '../world/world.js';
import type { Caller, Ended } from './caller.js';

const attemptMs: Span = [100, 2000];
/** Between two attempts. */
export const pauseMs: Span = [0, 200];
/** Added to the timeout of a call before a client gives up, because the process may have crashed or paused. */
export const patienceMs = 200;

export type Failure = Pick<RaftError, 'code' | 'outcome'>;
export type Attempt<T> = (raft: RaftNode<Observation>, options: CallOptions) => Promise<T>;

/** All clients of a run. */
export interface Load {
  start(): void;
  stop(): void;
  /** Makes one write at this process, also after `stop`. */
  write(process: Process, ended: Ended): void;
  /** Makes one linearizable read at this process, also after `stop`. */
  read(process: Process, ended: Ended): void;
}

export interface Pace {
  /** How many clients run at the same time. Default 1. */
  readonly count?: number;
  /** Pause of each client between two turns. */
  readonly thinkMs: Span;
}

/** The loop of every client: it pauses, takes a turn, and pauses again. A subclass draws the calls of a turn. */
export abstract class Client {
  protected isStopped = false;

  constructor(
    protected readonly cluster: Cluster,
    protected readonly caller: Caller,
    protected readonly random: Random,
    private readonly pace: Pace,
  ) {}

  start(): void {
    const { count = 1, thinkMs } = this.pace;
    const think = () =>
      this.after(thinkMs, () => {
        if (!this.isStopped) this.takeTurn(think);
      });
    for (let client = 0; client < count; client++) think();
  }

  stop(): void {
    this.isStopped = true;
  }

  /** Makes one call or one burst of calls, and then calls `done` once. */
  protected abstract takeTurn(done: () => void): void;

  protected after(span: Span, act: () => void): void {
    this.cluster.world.timeline.after(this.random.between(span), act);
  }

  /** Sends one attempt to any node. If no response arrives in time, the command may have been applied, or may still be. */
  protected attempt<T extends { readonly index: number }>(
    name: string,
    attempt: Attempt<T>,
    answered: (answer: T | Failure) => void,
  ): void {
    const { random, caller, cluster } = this;
    const running = cluster.running();
    if (running.length === 0) {
      this.after(pauseMs, () => answered({ code: 'no-leader', outcome: 'not-applied' }));
      return;
    }
    const timeoutMs = random.between(cluster.world.callTimeoutMs ?? attemptMs);
    const options = { timeoutMs, forward: true };
    const end = caller.waitAtMost(options.timeoutMs + patienceMs, (answer?: T | Failure) =>
      answered(answer ?? { code: 'deadline', outcome: 'unknown' }),
    );
    const ends = { describe: ({ index }: T) => `done at ${index}`, resolve: end, reject: end };
    const process = random.pick(running);
    caller.call(process, name, options, () => attempt(process.raft, options), ends);
  }

  /** @param opened receives the id; null if the attempt has failed */
  protected openSession(ttlMs: number, opened: (id: number | null) => void): void {
    const open: Attempt<{ index: number }> = async (raft, options) => {
      const session = await raft.openSession({ ...options, ttlMs });
      // The client numbers its own commands, and sends no keep-alives.
      session.stop();
      return { index: session.id };
    };
    this.attempt('register', open, (answer) => {
      if ('index' in answer) this.cluster.world.journal.counts.sessionsOpened++;
      opened('index' in answer ? answer.index : null);
    });
  }
}

/** @returns a function to call at the end of each call of a burst. The last of these calls runs `done`. */
export function afterAll(calls: number, done: () => void): () => void {
  let missing = calls;
  return () => {
    if (--missing === 0) done();
  };
}

/** There are few keys, so that calls of different clients affect each other. */
export function drawWrite(random: Random, keys: number, maxBytes: number): WriteRequest {
  const type = random.pick(['set', 'set', 'compare-and-set', 'compare-and-set', 'remove'] as const);
  return { key: random.integer([1, keys]), type, bytes: random.integer([0, maxBytes]) };
}
