import { RaftError } from '../errors.js';
import type { Settle } from '../node/calls/call.js';
import type { Scheduler } from '../node/clock.js';
import type { CallOptions } from '../node/options.js';
import type { RaftNode } from '../node/raft-node.js';
import type { Session } from '../node/sessions/session.js';
import { randomUUID } from '../platform.js';
import {
  type Answer,
  type Answers,
  callsCommand,
  encodeCall,
  featureOf,
  resultOf,
} from './commands.js';
import type { TypedMachine } from './typed-machine.js';

const batchLimit = { calls: 1024, characters: 256 * 1024 };
const waitingLimit = { calls: 262_144, characters: 64 * 1024 * 1024 };
const tryAgain = { outcome: 'not-applied', retryable: true } as const;

interface Waiting extends Settle<unknown> {
  readonly action: string;
  readonly call: string;
  readonly deadline: number;
}

/**
 * Sends the actions of one replica through a session, so that each is applied once. One command is in flight at a time,
 * which keeps their order also across retries. Actions that wait meanwhile share the next command.
 */
export class ActionSender {
  private readonly waiting: Waiting[] = [];
  private characters = 0;
  private isSending = false;
  private session: Session<Answers> | null = null;

  constructor(
    readonly node: RaftNode<Answers>,
    private readonly machine: TypedMachine,
    private readonly clock: Scheduler,
    readonly timeoutMs: number,
  ) {}

  send(action: string, args: readonly unknown[]): Promise<unknown> {
    return new Promise((resolve, reject) => {
      if (this.waiting.length >= waitingLimit.calls || this.characters >= waitingLimit.characters) {
        const message = `${this.waiting.length} actions wait already. Nothing was changed. Try again later.`;
        throw new RaftError('overloaded', message, tryAgain);
      }
      const deadline = this.clock.now() + this.timeoutMs;
      this.enqueue({ action, call: encodeCall(action, args), deadline, resolve, reject });
    });
  }

  async sendWithKey(key: string, action: string, args: readonly unknown[]): Promise<unknown> {
    const command = callsCommand([encodeCall(action, args)]);
    const deadline = this.clock.now() + this.timeoutMs;
    await this.node.features.require(featureOf(action), this.until(deadline));
    await this.initialize(deadline);
    const { result } = await this.node.propose(command, { key, ...this.until(deadline) });
    return resultOf(action, result[0]);
  }

  private enqueue(waiting: Waiting): void {
    this.waiting.push(waiting);
    this.characters += waiting.call.length;
    this.sendSoon();
  }

  private sendSoon(): void {
    if (this.isSending || this.waiting.length === 0) return;
    this.isSending = true;
    this.clock.soon(() => void this.sendBatch());
  }

  private async sendBatch(): Promise<void> {
    let batch = this.takeBatch();
    const deadline = Math.max(...batch.map((waiting) => waiting.deadline));
    try {
      await this.initialize(deadline);
      // This node has caught up afterwards, so it knows which features are on.
      await this.openSession(deadline);
      batch = this.withoutNewActions(batch);
      const answers = batch.length === 0 ? [] : await this.propose(batch, deadline);
      batch.forEach((waiting, position) => settle(waiting, answers[position]));
    } catch (error) {
      for (const waiting of batch) waiting.reject(error);
    }
    this.isSending = false;
    this.sendSoon();
  }

  private takeBatch(): Waiting[] {
    let [calls, characters] = [0, 0];
    for (const { call } of this.waiting) {
      characters += call.length;
      if (++calls === batchLimit.calls || characters >= batchLimit.characters) break;
    }
    this.characters -= characters;
    return this.waiting.splice(0, calls);
  }

  /** Actions that some member may lack wait apart, so that they do not delay the others. */
  private withoutNewActions(batch: Waiting[]): Waiting[] {
    const { features } = this.node;
    let rest = batch;
    for (const name of new Set(batch.map(({ action }) => action))) {
      if (features.has(featureOf(name))) continue;
      const apart = rest.filter(({ action }) => action === name);
      rest = rest.filter(({ action }) => action !== name);
      features.require(featureOf(name), { timeoutMs: this.timeoutMs }).then(
        () => apart.forEach((waiting) => this.enqueue(waiting)),
        (error: unknown) => apart.forEach((waiting) => waiting.reject(error)),
      );
    }
    return rest;
  }

  private async propose(batch: readonly Waiting[], deadline: number): Promise<Answers> {
    const command = callsCommand(batch.map(({ call }) => call));
    for (;;) {
      const session = await this.openSession(deadline);
      try {
        return (await session.propose(command, this.until(deadline))).result;
      } catch (error) {
        if (!(error instanceof RaftError) || error.code !== 'session-expired') throw error;
        this.session = null;
        if (error.outcome === 'unknown') throw error;
      }
    }
  }

  private async openSession(deadline: number): Promise<Session<Answers>> {
    this.session ??= await this.node.openSession(this.until(deadline)).catch(failUnsent);
    return this.session;
  }

  private async initialize(deadline: number): Promise<void> {
    if (!this.machine.needsInitial) return;
    // With a key, the node sends the command again when the leader fails.
    const options = { key: randomUUID(), ...this.until(deadline) };
    await this.node.propose(this.machine.definition.initialCommand, options).catch(failUnsent);
  }

  private until(deadline: number): CallOptions {
    const timeoutMs = Math.ceil(deadline - this.clock.now());
    if (timeoutMs > 0) return { timeoutMs };
    const message = `the action could not be sent within ${this.timeoutMs} ms. Nothing was changed. Try again.`;
    throw new RaftError('deadline', message, tryAgain);
  }
}

function settle(waiting: Waiting, answer: Answer | undefined): void {
  try {
    waiting.resolve(resultOf(waiting.action, answer));
  } catch (error) {
    waiting.reject(error);
  }
}

/** Whatever the outcome of a preparation is, the action itself was not sent. */
function failUnsent(cause: unknown): never {
  if (!(cause instanceof RaftError) || cause.outcome === 'not-applied') throw cause;
  const message = `the action could not be sent (${cause.code}). Nothing was changed. Try again.`;
  throw new RaftError(cause.code, message, { ...tryAgain, leader: cause.leader, cause });
}
