import { setTimeout as sleep } from 'node:timers/promises';
import { inspect } from 'node:util';
import { Inject, Injectable } from '@nestjs/common';
import { DiscoveryService } from '@nestjs/core';
import { type JobHandler, queue, type WorkOptions } from '@quorate/queue';
import { failureHeading, workSettings } from '@quorate/queue/internals';
import { plainOptions } from '@quorate/raft/internals';
import { Host } from '../hosts/host.js';
import { MarkedMethods } from './marked-methods.js';

/** The module stops the worker, within its own `drainMs`. */
export interface QueueWorkerOptions extends Omit<WorkOptions, 'signal' | 'drainMs'> {
  /** The prefix of the queue's client, if that comes from `withPrefix`. */
  readonly prefix?: string | undefined;
}

interface MarkedMethod extends QueueWorkerOptions {
  readonly key: string | symbol;
  readonly name: string;
}

/** How long a worker pauses after an error that is not an outage, such as a rejected token. */
const refusedPauseMs = 5000;

const workerMethods = new MarkedMethods<MarkedMethod>();

/**
 * Makes a method of a provider or controller a worker of the queue with this name, from the start of the application to its shutdown.
 * The method gets a `Job`, like the handler of `work`. Its class must have Nest's default scope.
 *
 * Example: `@QueueWorker('mail', { concurrency: 8 }) async send({ data }: Job<Mail>) { … }`
 */
export function QueueWorker(name: string, options: QueueWorkerOptions = {}): MethodDecorator {
  return (prototype, key) => {
    const isSame = (earlier: MarkedMethod) => earlier.key === key && earlier.name === name;
    workerMethods.add(prototype, { ...plainOptions(options), key, name }, isSame);
  };
}

/** Runs the methods that have `@QueueWorker`. */
@Injectable()
export class QueueWorkers {
  readonly #stopping = new AbortController();
  readonly #working: Promise<void>[] = [];

  constructor(
    @Inject(Host) private readonly host: Host,
    @Inject(DiscoveryService) private readonly discovery: DiscoveryService,
  ) {}

  start(): void {
    for (const { instance, hasDefaultScope, marked } of workerMethods.findIn(this.discovery)) {
      if (!hasDefaultScope) {
        throw new Error(
          `The worker of the queue '${marked.name}' needs a class with the default scope, which injects no request-scoped provider.`,
        );
      }
      this.#startWorker(instance, marked);
    }
  }

  /** Resolves when all jobs have ended or returned to their queues. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    await Promise.all(this.#working);
  }

  #startWorker(instance: object, { key, name, prefix, ...options }: MarkedMethod): void {
    const { db, drainMs, logger } = this.host;
    const log: WorkOptions['onError'] = (error, job) =>
      logger.warn(`${failureHeading(name, job)}: ${inspect(error)}`);
    // A wrong option fails the start of the application.
    const settings = workSettings(name, {
      ...options,
      onError: options.onError ?? log,
      signal: this.#stopping.signal,
      drainMs: Math.ceil(drainMs),
    });
    const method = Reflect.get(instance, key) as JobHandler<unknown>;
    const jobs = queue(prefix ? db.withPrefix(prefix) : db, name);
    this.#working.push(this.#keepWorking(name, () => jobs.work(method.bind(instance), settings)));
  }

  /** Restarts a worker that has failed, because nothing else would notice that it has ended. */
  async #keepWorking(name: string, work: () => Promise<void>): Promise<void> {
    const { signal } = this.#stopping;
    while (!signal.aborted) {
      try {
        await work();
        return;
      } catch (error) {
        this.host.logger.error(`The worker of the queue '${name}' was rejected: ${inspect(error)}`);
        await sleep(refusedPauseMs, null, { signal }).catch(() => null);
      }
    }
  }
}
