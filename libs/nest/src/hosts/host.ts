import { Logger } from '@nestjs/common';
import type { Client } from '@quorate/client';
import type { Logger as NodeLogger } from '@quorate/embed';
import type { Period, RaftNode } from '@quorate/raft';
import type { ApplicationOptions, StateClass, StoreOptions } from '../options.js';

/** Longer than the usual call timeout, because a run is lost if the replica that has claimed it times out. */
export const claimTimeoutMs = 30_000;

const logger = new Logger('Raft');
const ignore = () => undefined;

export const nestLogger: NodeLogger = {
  info: (text) => logger.log(text),
  warn: (text) => logger.warn(text),
  error: (text) => logger.error(text),
};

const silence: NodeLogger = { info: ignore, warn: ignore, error: ignore };

/** An integration that uses the client, such as BullMQ or socket.io. The shutdown calls these methods in this order. */
export interface ClientUser {
  /** Takes no more jobs, and waits for running jobs. It enforces its own timeouts. */
  stopWorkers?(): Promise<void>;
  /** Closes socket.io connections. Their long polls would count as open requests. */
  disconnect?(): void;
  /** Makes the last calls of the client. */
  close(): Promise<void>;
}

/** A method with `@OncePerCluster`. */
export type ScheduledJob = Pick<Period, 'job' | 'waitForCompletion'>;

/** How an application reaches its cluster. The options of `RaftModule` choose the kind. */
export abstract class Host {
  readonly drainMs: number;
  /** Whether the user has set `drainMs`. */
  readonly hasDrainLimit: boolean;
  readonly logger: NodeLogger;
  /** This is true from the start of the application's shutdown on. */
  isStopping = false;
  /** Nest closes gateways and BullMQ workers only after the client, so the module does it earlier. */
  readonly clientUsers = new Set<ClientUser>();

  constructor(options: ApplicationOptions & Pick<StoreOptions, 'logger'>) {
    const { drainMs = 10_000, logEvents, logger } = options;
    if (!(drainMs >= 0 && drainMs < 2 ** 31)) {
      throw new RangeError('drainMs must be from 0 to 2,147,483,647.');
    }
    this.drainMs = drainMs;
    this.hasDrainLimit = options.drainMs !== undefined;
    this.logger = logger ?? (logEvents === false ? silence : nestLogger);
  }

  /**
   * How long to wait for the volume lock. A previous process of this application holds it for its `StopLimit`, and then while its
   * node closes.
   */
  protected get volumeWaitMs(): number {
    return 2 * this.drainMs + 5000;
  }

  abstract readonly db: Client;
  abstract readonly node: RaftNode<unknown>;

  get unreadiness(): string | null {
    return this.isStopping ? `${this.node.status.id} is stopping.` : this.node.unreadiness;
  }

  /** Does nothing if it was opened before. */
  abstract open(): Promise<void>;

  announceStop(): void {
    this.isStopping = true;
  }

  /** @param timeoutMs how long to wait for the client, and for other replicas */
  abstract close(timeoutMs: number): Promise<void>;

  /** See `RaftService.leave`. A host without a node lacks this method. */
  leave?(close: () => unknown): Promise<void>;

  /** The instance for `RaftModule.forFeature`. */
  stateOf(state: StateClass): InstanceType<StateClass> {
    throw new Error(
      `RaftModule.forFeature([${state.name}]) needs a node in this process: RaftModule.forRoot({ store: true }), or forTest() without options.`,
    );
  }

  /** Whether the state machine lists the feature that `runOnce` needs. The cluster may not have enabled it yet. */
  get supportsJobs(): boolean {
    const { enabled, waiting } = this.node.features.status;
    return [...enabled, ...waiting.map(({ feature }) => feature)].includes('once-per-period');
  }

  /**
   * Only for a host whose token may forbid a job. Waits for the cluster, through any outage.
   * @returns why the job's runs will fail; null if they will not, or if the application stops first
   */
  obstacleTo?(job: ScheduledJob): Promise<string | null>;

  /** Runs the work if this replica wins the period. */
  runOnce(period: Period, work: () => unknown): Promise<unknown> {
    return this.node.oncePerPeriod(period, work, { timeoutMs: claimTimeoutMs });
  }

  /** Whether no other replica can exist. */
  async isAlone(): Promise<boolean> {
    const { node } = this;
    // A node knows no members until its cluster is bootstrapped.
    if (node.status.configuration.members.length === 0) {
      await node.barrier({ timeoutMs: claimTimeoutMs });
    }
    return node.status.configuration.members.length === 1;
  }
}
