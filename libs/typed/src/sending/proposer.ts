import {
  type CallOptions,
  type NodeId,
  RaftError,
  type RaftNode,
  type Session,
} from '@quorate/raft';
import type { NodeInternals } from '@quorate/raft/typed-support';
import type { TypedResult } from '../commands.js';

export const tryAgain = { outcome: 'not-applied', retryable: true } as const;

/** The way into a log that holds more than this state. */
export interface Route {
  /** Resolves when the log takes commands of this state. @throws RaftError */
  open(deadline: number): Promise<void>;
  address(command: Uint8Array): Uint8Array;
}

/** Proposes the commands of one replica through a session, so that each is applied once and its result is known. */
export class Proposer {
  readonly id: NodeId;
  readonly clock: NodeInternals['clock'];
  private session: Session<TypedResult> | null = null;

  constructor(
    readonly node: RaftNode<TypedResult>,
    readonly timeoutMs = node.internals.defaultTimeoutMs,
    private readonly route?: Route,
  ) {
    this.id = node.status.id;
    this.clock = node.internals.clock;
  }

  get hasSession(): boolean {
    return this.session !== null;
  }

  /** The deadline of something that begins now. */
  deadline(): number {
    return this.clock.now() + this.timeoutMs;
  }

  /** After the first call, this replica has applied all that was committed before it started. */
  async openSession(deadline = this.deadline()): Promise<Session<TypedResult>> {
    if (this.session !== null) return this.session;
    await this.route?.open(deadline).catch(unsent);
    const opened = await this.node.openSession(this.until(deadline)).catch(unsent);
    // Another caller may have been faster.
    this.session ??= opened;
    if (this.session !== opened) opened.stop();
    return this.session;
  }

  async propose(bare: Uint8Array, deadline: number): Promise<TypedResult> {
    for (;;) {
      const session = this.session ?? (await this.openSession(deadline));
      const command = this.route?.address(bare) ?? bare;
      try {
        return (await session.propose(command, this.until(deadline))).result;
      } catch (error) {
        if (!(error instanceof RaftError) || error.code !== 'session-expired') throw error;
        if (this.session === session) this.session = null;
        // A new session would not recognise an attempt that was applied in the old one.
        if (error.outcome === 'unknown') throw error;
      }
    }
  }

  /** Proposes a command that makes no action take effect. So the actions that wait for it fail as `not-applied`. */
  prepare(command: Uint8Array, deadline = this.deadline()): Promise<TypedResult> {
    return this.propose(command, deadline).catch(unsent);
  }

  /** @throws RaftError `stopped` when the node has closed */
  async pause(delayMs: number, wakeEarly?: (wake: () => void) => void): Promise<void> {
    await new Promise<void>((resolve) => {
      const cancel = this.clock.setTimer(delayMs, resolve);
      wakeEarly?.(() => {
        cancel();
        resolve();
      });
    });
    const { closing, failures } = this.node.internals;
    if (closing.aborted) throw failures.stopped({ outcome: 'not-applied' });
  }

  /** @throws RaftError `deadline` if it has passed */
  until(deadline: number): CallOptions {
    const timeoutMs = Math.ceil(deadline - this.clock.now());
    if (timeoutMs > 0) return { timeoutMs };
    throw this.tooLate();
  }

  tooLate(): RaftError {
    const message = `the action could not be sent within ${this.timeoutMs} ms. Nothing was changed. Try again.`;
    return new RaftError('deadline', message, tryAgain);
  }
}

/** Whatever the outcome of a preparation is, the action itself was not sent. */
export function unsent(cause: unknown): never {
  if (!(cause instanceof RaftError) || cause.outcome === 'not-applied') throw cause;
  const message = `the action could not be sent (${cause.code}). Nothing was changed. Try again.`;
  throw new RaftError(cause.code, message, { ...tryAgain, leader: cause.leader, cause });
}
