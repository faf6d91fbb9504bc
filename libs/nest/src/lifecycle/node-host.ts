import { Logger } from '@nestjs/common';
import {
  fromEnvironment,
  RaftNode,
  replicate,
  Replicated,
  type ReplicateOptions,
} from '@quorate/raft';
import { mapFailures, plainOptions, refusalOf } from '@quorate/raft/internals';
import { logEvents } from '../event-log.js';
import { rethrowWithStatus } from '../http-exceptions.js';
import type { Options, StateClass, StateOptions } from '../options.js';

/** Opens and closes the node of an application. */
export class NodeHost {
  readonly drainMs: number;
  /** From the start of the application's shutdown on. */
  isStopping = false;
  readonly #logsEvents: boolean;
  readonly #options: Options;
  #node: RaftNode<unknown> | null = null;

  constructor(
    options: Options,
    private readonly state?: InstanceType<StateClass>,
  ) {
    const { drainMs = 10_000, logEvents = true } = options;
    const namesState = 'state' in options && options.state !== undefined;
    if (!(drainMs >= 0 && drainMs < 2 ** 31)) {
      throw new RangeError('drainMs must be from 0 to 2,147,483,647.');
    }
    if ('stateMachine' in options ? state !== undefined : namesState && state === undefined) {
      throw new TypeError(
        'Pass state to RaftModule without a stateMachine, and beside useFactory, not in its result.',
      );
    }
    if (state !== undefined) mapFailures(state, rethrowWithStatus);
    this.drainMs = drainMs;
    this.#logsEvents = logEvents;
    this.#options = options;
  }

  get node(): RaftNode<unknown> {
    if (this.#node === null) {
      throw new Error('The Raft node is not open yet. Use it from onApplicationBootstrap on.');
    }
    return this.#node;
  }

  /** @throws RaftError if this replica's program cannot use the state, for example after a migration */
  mustServeState(): void {
    const refusal = this.state === undefined ? null : refusalOf(this.state);
    if (refusal !== null) throw refusal;
  }

  /** Does nothing if the node was opened before. */
  async open(): Promise<void> {
    if (this.#node !== null) return;
    // Only now, because getters may use providers that had to start first.
    const options = plainOptions(this.#options);
    for (const name of ['state', 'drainMs', 'logEvents']) Reflect.deleteProperty(options, name);
    this.#node = await ('stateMachine' in options
      ? RaftNode.open(options)
      : replicate(this.state ?? new (Replicated({}, {}))(), completed(options)));
    if (this.#logsEvents) void logEvents(this.#node, new Logger('Raft'));
  }

  async close(): Promise<void> {
    await this.#node?.close();
  }
}

function completed(options: StateOptions): ReplicateOptions {
  const { id, log, transport, initialMembers } = options;
  if (id !== undefined && log && transport) return { ...options, id, log, transport };
  const list = initialMembers?.map((member) => `${member.id}=${member.address}`).join();
  const variables = {
    ...process.env,
    ...(id !== undefined && { RAFT_NODE_ID: id }),
    ...(list !== undefined && { RAFT_INITIAL_MEMBERS: list }),
  };
  return { ...fromEnvironment(variables), ...options };
}
