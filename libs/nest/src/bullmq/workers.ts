import type { WithRunningJobs } from '@quorate/bullmq/internals';
import { ownReplicaOf } from '@quorate/client/internals';
import { now, pause, waitAtMost } from '@quorate/embed/internals';
import type { IQueueBackend, Worker } from 'bullmq';
import type { Host } from '../hosts/host.js';
import { giveBackMs } from '../lifecycle/stop-limit.js';

type Backend = IQueueBackend & WithRunningJobs;

const pollMs = 10;

/** Stops BullMQ workers at a shutdown, and while their replica is removed from the cluster. */
export class Workers {
  readonly #backends = new Map<Worker, Backend>();
  readonly #closed = new AbortController();
  /** The workers to resume when the replica is added again; null while it is not removed. */
  #pausedByRemoval: Worker[] | null = null;

  constructor(private readonly host: Host) {
    ownReplicaOf(host.db)?.watchRemoval((error) => this.#noteRemoval(error), this.#closed.signal);
  }

  add(worker: Worker, backend: IQueueBackend): void {
    this.#backends.set(worker, backend as Backend);
    backend.on('close', () => this.#backends.delete(worker));
  }

  async stop(): Promise<void> {
    await Promise.all(Array.from(this.#backends, (entry) => this.#stop(...entry)));
  }

  /** Closes the workers that were created after `stop`. */
  async close(): Promise<void> {
    this.#closed.abort();
    await Promise.allSettled(Array.from(this.#backends.keys(), (worker) => worker.close(true)));
  }

  /** `worker.close()` would also wait for the jobs, but nothing could end that wait in an outage, and Nest would wait with it. */
  async #stop(worker: Worker, backend: Backend): Promise<void> {
    const { drainMs, hasDrainLimit, logger } = this.host;
    backend.beginShutdown();
    worker.pause().catch(() => null);
    let end = now() + drainMs;
    let warnsAt = end;
    let isReported = false;
    while (worker.isRunning() && now() < end && this.#pausedByRemoval === null) {
      await pause(pollMs);
      // Unless the user has set `drainMs`, processors may run indefinitely. Only storing a job's result has a timeout.
      if (hasDrainLimit || backend.runningJobs.length === 0) continue;
      end = now() + drainMs;
      if (!isReported) logger.info(`the shutdown waits for the running jobs of '${worker.name}'`);
      isReported = true;
      if (now() < warnsAt) continue;
      warnsAt = Infinity;
      const ids = backend.runningJobs.map(({ id }) => id).join(', ');
      logger.warn(
        `The shutdown is still waiting for these jobs of '${worker.name}' after ${drainMs} ms: ${ids}. Your onModuleDestroy hooks run only after the jobs have ended. Set drainMs in RaftModule to limit this wait.`,
      );
    }
    const isCut = worker.isRunning() && this.#pausedByRemoval === null;
    const unfinished = isCut ? backend.runningJobs : [];
    for (const id of backend.endingJobs) {
      logger.warn(
        `The job ${id} of '${worker.name}' has ended, but the shutdown could not store that in time. The job may run again.`,
      );
    }
    // With a closed backend, BullMQ does not count the error of a cancelled processor as a failure of its job.
    const backendClosed = backend.close(true);
    worker.cancelAllJobs('The application stops.');
    await Promise.all([
      waitAtMost(giveBackMs, Promise.allSettled([backendClosed, worker.close(true)])),
      ...unfinished.map((job) => this.#giveBack(worker.name, backend, job)),
    ]);
  }

  async #giveBack(queue: string, backend: Backend, job: Backend['runningJobs'][number]) {
    let fate = 'It could not be returned to its queue, so BullMQ will count it as stalled.';
    const given = backend.moveJobFromActiveToWait(job.id, job.token).then(
      () => (fate = 'It is back in its queue, and has lost no attempt.'),
      () => null,
    );
    await waitAtMost(giveBackMs, given);
    const { logger, drainMs } = this.host;
    logger.warn(
      `The job ${job.id} of '${queue}' has not ended within drainMs (${drainMs}). ${fate}`,
    );
  }

  #noteRemoval(removal: Error | null): void {
    if (removal === null) {
      if (!this.host.isStopping) for (const one of this.#pausedByRemoval ?? []) void one.resume();
      this.#pausedByRemoval = null;
      return;
    }
    this.host.logger.warn(removal.message);
    const workers = [...this.#backends.keys()];
    this.#pausedByRemoval = workers.filter((worker) => worker.isRunning() && !worker.isPaused());
    for (const worker of this.#pausedByRemoval) worker.pause(true).catch(() => null);
    // Another worker will run the jobs, so the sooner their processors end, the less work is done twice.
    for (const worker of workers) worker.cancelAllJobs(removal.message);
  }
}
